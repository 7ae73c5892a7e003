/** The common interface of headless Chromium and Firefox tabs. */

/** A page with the kernel in it. */
export interface Tab {
  /** Evaluates an expression and awaits its value, which must be serializable as JSON. */
  evaluate(expression: string): Promise<unknown>;
  close(): Promise<void>;
}
