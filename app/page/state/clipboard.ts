/**
 * Copies a text that is not ready at the click. Safari allows writing only within the click, so it gets a promise then.
 */

/** Copies text. Returns false if the browser refuses, or the page is not a secure context. */
export type Copy = (text: string) => Promise<boolean>;

async function succeeds(write: () => Promise<void>): Promise<boolean> {
  try {
    await write();
    return true;
  } catch {
    return false;
  }
}

/** Call it in the click itself, before any `await`. If `make` copies nothing, the clipboard stays as it is. */
export async function withClipboard(make: (copy: Copy) => Promise<unknown>): Promise<void> {
  let settle!: (text: string | null) => void;
  const blob = new Promise<Blob>((resolve, reject) => {
    settle = (text) =>
      text === null ? reject(new Error("nothing to copy")) : resolve(new Blob([text], { type: "text/plain" }));
  });
  blob.catch(() => undefined);
  const written = succeeds(() => navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]));
  try {
    await make(async (text) => {
      settle(text);
      return (await written) || (await succeeds(() => navigator.clipboard.writeText(text)));
    });
  } finally {
    settle(null);
  }
}
