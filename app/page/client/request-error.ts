/** A failed HTTP request. `status` is 0 if there was no response. */
export class RequestError extends Error {
  constructor(
    readonly status: number,
    message: string,
    readonly body: unknown = null,
  ) {
    super(message);
    this.name = "RequestError";
  }
}
