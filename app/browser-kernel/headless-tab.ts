/** The common interface of headless Chromium and Firefox tabs. */

/** A browser tab that has loaded the browser kernel. */
export interface Tab {
  /** Evaluates an expression and awaits its value, which must be serialisable as JSON. */
  evaluate(expression: string): Promise<unknown>;
  close(): Promise<void>;
}
