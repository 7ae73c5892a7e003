/** A progress line for long computations. It is written to standard error, and only if that is a terminal. */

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
