/** The channel between the checks and a guest: only strings go in and out. */

/** The realm that holds an answer and its guest. */
export interface Place {
  /** Sends a request to the guest and returns its reply. @throws AnswerError */
  send(request: string): string;
  /** Evaluates a check's expression in the realm. @returns its id in the guest */
  define(source: string): number;
}
