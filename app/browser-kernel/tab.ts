/** A tab of a browser without a window, whichever browser it is. */

/** A page with the kernel in it. */
export interface Tab {
  /** The value of an expression, or what its promise gives, as JSON can have it. */
  evaluate(expression: string): Promise<unknown>;
  close(): Promise<void>;
}
