/** A progress line for long computations. It is written to standard error, and only if that is a terminal. */

/** Declared here, because the page reaches this file through types, and is compiled without those of Node. */
declare const process: { readonly stderr: { readonly isTTY?: boolean; write(text: string): unknown } };

const eraseLineSequence = "\r\u001b[K";

export class StatusLine {
  private isShown = false;

  /** Replaces the line's text. */
  show(text: string): void {
    if (!process.stderr.isTTY) return;
    process.stderr.write(eraseLineSequence + text);
    this.isShown = true;
  }

  clear(): void {
    if (this.isShown) process.stderr.write(eraseLineSequence);
    this.isShown = false;
  }
}
