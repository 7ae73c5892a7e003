// The HTTP errors that routes throw deliberately. An unexpected error becomes a 500 response with a generic message.
import { errorCode } from "../work/disk/files";

export class HttpError extends Error {
  override readonly name = "HttpError";

  /**
   * @param status the HTTP status, 400 to 599
   * @param reason a machine-readable code ("conflict", "not-found")
   * @param message a human-readable explanation
   * @param details additional fields of the response body
   */
  constructor(
    readonly status: number,
    readonly reason: string,
    message: string,
    readonly details: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
  }

  body(): Record<string, unknown> {
    return { message: this.message, reason: this.reason, ...this.details };
  }
}

export const badRequest = (message: string): HttpError => new HttpError(400, "bad-request", message);
export const forbidden = (message: string): HttpError => new HttpError(403, "forbidden", message);
export const notFound = (message: string): HttpError => new HttpError(404, "not-found", message);
export const conflict = (message: string, details: Readonly<Record<string, unknown>> = {}): HttpError =>
  new HttpError(409, "conflict", message, details);
export const restartNeeded = (): HttpError =>
  new HttpError(
    423,
    "restart-needed",
    "The course has been updated since this server started. Stop it with Ctrl-C, and start it again.",
  );

/** Converts a task's file system errors to HTTP errors that name the client's path. */
export async function withHttpErrors<Result>(path: string, task: Promise<Result>): Promise<Result> {
  try {
    return await task;
  } catch (error) {
    throw fileErrorToHttp(error, path) ?? error;
  }
}

/** Converts a file system error to an HTTP error with a readable message; null for an unknown code. */
function fileErrorToHttp(error: unknown, path: string): HttpError | null {
  switch (errorCode(error)) {
    case "ENOENT":
    case "ENOTDIR":
      return notFound(`There is no "${path}" in this course.`);
    case "EACCES":
    case "EPERM":
      return forbidden(`"${path}" cannot be changed here: the file or its folder is not writable for you.`);
    case "EROFS":
      return forbidden(`"${path}" cannot be changed: the disk is mounted read-only.`);
    case "ENOSPC":
    case "EDQUOT":
      return new HttpError(
        507,
        "disk-full",
        `"${path}" was not saved: the disk is full. The old version is untouched.`,
      );
    case "ENAMETOOLONG":
      return badRequest(`The name of "${path.slice(0, 40)}…" is too long for this disk.`);
    case "ENOTEMPTY":
    case "EEXIST":
      return conflict(`"${path}" exists already or is not empty.`);
    case "EILSEQ":
      return badRequest(`"${path}" was not saved: the file on the disk is not text. Save it as UTF-8 in an editor.`);
    case "EISDIR":
      return badRequest(`"${path}" is a folder.`);
    default:
      return null;
  }
}
