/**
 * Copies text that is computed asynchronously after a click. Safari allows a clipboard write only during the click, so
 * the write starts at once, with a promise of the text.
 */

/** Copies text. Returns false if the browser refuses, or the page is not a secure context. */
export type CopyText = (text: string) => Promise<boolean>;

async function succeeds(write: () => Promise<void>): Promise<boolean> {
  try {
    await write();
    return true;
  } catch {
    return false;
  }
}

/** Call this in the click handler, before any `await`. If `task` copies nothing, the clipboard is unchanged. */
export async function withClipboard(task: (copy: CopyText) => Promise<unknown>): Promise<void> {
  let provideText!: (text: string | null) => void;
  const blob = new Promise<Blob>((resolve, reject) => {
    provideText = (text) =>
      text === null ? reject(new Error("nothing to copy")) : resolve(new Blob([text], { type: "text/plain" }));
  });
  blob.catch(() => undefined);
  const earlyWrite = succeeds(() => navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]));
  try {
    await task(async (text) => {
      provideText(text);
      return (await earlyWrite) || (await succeeds(() => navigator.clipboard.writeText(text)));
    });
  } finally {
    provideText(null);
  }
}
