/** Where a guest runs, as the checks reach it: only strings go in and out. */

/** Where an answer is, with the guest beside it. */
export interface Place {
  /** Hands a request to the guest and gives back what it says. @throws AnswerError */
  send(request: string): string;
  /** Sets up an expression of ours there. @returns the number by which the guest knows it */
  define(source: string): number;
}
