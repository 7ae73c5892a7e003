/** One line on standard error that says how far something long has come. It is written only to a terminal. */

const erase = "\r\u001b[K";

export class StatusLine {
  private isShown = false;

  /** Replaces the line's text. */
  show(text: string): void {
    if (!process.stderr.isTTY) return;
    process.stderr.write(erase + text);
    this.isShown = true;
  }

  clear(): void {
    if (this.isShown) process.stderr.write(erase);
    this.isShown = false;
  }
}
