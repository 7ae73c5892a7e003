// The routes for an exercise: its answer file, checks, hints and solution. All except the file routes need a grader. To
// protect the server, checks of one exercise run one at a time and have a timeout.
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Answers } from "../work/answers";
import type { CheckRequest, ExerciseResult, ExerciseState, Grader, RunningCheck } from "../course/api-types";
import { badRequest, conflict, forbidden, HttpError, notFound, withHttpErrors } from "./errors";
import { requestBody, routeParameter } from "./requests";
import { withPathLock } from "../work/disk/files";

export interface ExerciseServices {
  /** The learner's answer files. */
  readonly answers: Answers;
  readonly grader: Grader | null;
  readonly checks: RunningChecks;
}

/** The size limit for type checking. A longer text would block other requests. */
const maxContentLength = 200_000;

function exerciseId(request: FastifyRequest): string {
  return `${routeParameter(request, "chapter")}/${routeParameter(request, "name")}`;
}

/** Rejects with 504 after the timeout. The check is not cancelled: it has its own limits. */
async function withTimeout<Result>(work: Promise<Result>, milliseconds: number, id: string): Promise<Result> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    const message = `The check of "${id}" did not come to an end within ${milliseconds / 1000} seconds.`;
    timer = setTimeout(() => reject(new HttpError(504, "check-timeout", message)), milliseconds);
  });
  try {
    return await Promise.race([work, timeout]);
  } finally {
    clearTimeout(timer);
  }
}

interface TrackedCheck {
  readonly findings: RunningCheck;
  readonly stopper: AbortController;
  readonly result: Promise<ExerciseResult>;
}

/** Tracks the latest running check of each exercise, so that any page can follow it or stop it. */
export class RunningChecks {
  private readonly running = new Map<string, TrackedCheck>();

  /** @param checkMsMax the timeout for checking an exercise */
  constructor(private readonly checkMsMax: number) {}

  /** Stops the exercise's earlier check, which can take minutes, and starts a new one once that has ended. */
  run(grader: Grader, id: string): Promise<ExerciseResult> {
    this.stop(id);
    const stopper = new AbortController();
    const findings: RunningCheck = { progress: null };
    const request: CheckRequest = {
      onProgress: (progress) => (findings.progress = progress),
      // The progress so far was that of the first runs.
      onFirstResult: (first) => Object.assign(findings, { first, progress: null }),
      signal: stopper.signal,
    };
    const check = (): Promise<ExerciseResult> => withTimeout(grader.check(id, request), this.checkMsMax, id);
    const result = withPathLock(`check ${id}`, check).finally(() => {
      if (this.running.get(id)?.stopper === stopper) this.running.delete(id);
    });
    this.running.set(id, { findings, stopper, result });
    return result;
  }

  /** The result to come; undefined if no check of the exercise is running. */
  resultOf(id: string): Promise<ExerciseResult> | undefined {
    return this.running.get(id)?.result;
  }

  /** The exercise's state, which says whether a check is running. */
  exerciseState(grader: Grader, id: string): Promise<ExerciseState> {
    return grader.state(id, this.running.has(id) ? "checking" : null);
  }

  /** @param withFirst whether to include the first runs' result, which is too large to send at every request */
  state(id: string, withFirst: boolean): RunningCheck {
    const check = this.running.get(id);
    if (check === undefined || check.stopper.signal.aborted) return { progress: null };
    return withFirst ? check.findings : { progress: check.findings.progress };
  }

  stop(id: string): void {
    this.running.get(id)?.stopper.abort();
  }
}

/** A request handler that receives the exercise's id. */
type Action = (id: string, request: FastifyRequest) => Promise<unknown>;

/** Wraps an action to convert file system errors to HTTP errors that name the exercise's file. */
const forExercise = (action: Action) => async (request: FastifyRequest) => {
  const id = exerciseId(request);
  return withHttpErrors(`exercises/${id}.ts`, action(id, request));
};

function contentOf(request: FastifyRequest): string {
  const { content } = requestBody(request);
  if (typeof content !== "string") throw badRequest("content must be a string.");
  return content;
}

/** Adds the routes that read, save and reset an answer file. Those under `/kept` list and create its backups. */
function fileRoutes(app: FastifyInstance, route: string, answers: Answers): void {
  const save: Action = async (id, request) => {
    const content = contentOf(request);
    const { base } = requestBody(request);
    if (typeof base !== "string") throw badRequest("base must be the version that the edit is based on.");
    const { kind, file } = await answers.save(id, content, base);
    if (kind === "saved") return file;
    throw conflict(`"${file.path}" was not saved: it was changed in another place meanwhile.`, { current: file });
  };
  app.get(
    route,
    forExercise((id) => answers.read(id)),
  );
  app.put(route, forExercise(save));
  app.get(
    `${route}/kept`,
    forExercise((id) => answers.backups(id)),
  );
  app.post(
    `${route}/kept`,
    forExercise((id, request) => answers.backUp(id, contentOf(request))),
  );
  app.post(
    `${route}/reset`,
    forExercise((id) => answers.reset(id)),
  );
}

export function exerciseRoutes(app: FastifyInstance, { answers, grader, checks }: ExerciseServices): void {
  const route = "/course/exercises/:chapter/:name";
  fileRoutes(app, route, answers);

  /** The request's exercise id, and the grader. @throws HttpError 404 for an unknown exercise, 501 without a grader */
  const requireGrader = async (request: FastifyRequest): Promise<{ id: string; grader: Grader }> => {
    const { id } = await answers.read(exerciseId(request));
    if (grader === null)
      throw new HttpError(501, "no-grader", `"${id}" cannot be checked here: this course has no grader.`);
    if (!grader.has(id)) throw notFound(`"${id}" has a file but no checks.`);
    return { id, grader };
  };

  app.post(`${route}/check`, async (request) => {
    const { id, grader: exerciseGrader } = await requireGrader(request);
    return checks.run(exerciseGrader, id);
  });
  app.get(`${route}/check`, async (request) =>
    checks.state((await requireGrader(request)).id, "first" in (request.query as object)),
  );
  app.get(`${route}/result`, async (request) => (await checks.resultOf((await requireGrader(request)).id)) ?? null);
  app.post(`${route}/stop`, async (request) => {
    checks.stop((await requireGrader(request)).id);
    return {};
  });
  app.get(`${route}/state`, async (request) => {
    const { id, grader: exerciseGrader } = await requireGrader(request);
    return checks.exerciseState(exerciseGrader, id);
  });
  app.post(`${route}/hint`, async (request) => {
    const { id, grader: exerciseGrader } = await requireGrader(request);
    return exerciseGrader.hint(id);
  });
  app.post(`${route}/solution`, async (request) => {
    const { id, grader: exerciseGrader } = await requireGrader(request);
    const { show, step } = requestBody(request);
    if (step !== undefined && typeof step !== "number")
      throw badRequest(`"step" is ${JSON.stringify(step)}; it must be a number.`);
    const solution = await exerciseGrader.solution(id, show === true, step);
    if (solution !== null) return solution;
    throw forbidden(`"${id}" has not been passed yet; send { "show": true } to see the solution all the same.`);
  });
  app.post(`${route}/types`, async (request) => {
    const { id, grader: exerciseGrader } = await requireGrader(request);
    const { content } = requestBody(request);
    if (typeof content !== "string" || content.length > maxContentLength) {
      throw badRequest(`content must be a string of at most ${maxContentLength} characters.`);
    }
    return exerciseGrader.typeErrors(id, content);
  });
}
