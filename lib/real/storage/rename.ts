/** Renames a file, with retries while a virus scanner or an editor has the target open. */
import { rename } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";

const maxAttempts = 6;

/** Retries only on Windows, which refuses a rename while another program has the file open, usually briefly. */
export async function renameWithRetries(
  from: string,
  to: string,
  { platform, move }: { readonly platform: string; readonly move: typeof rename } = {
    platform: process.platform,
    move: rename,
  },
): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await move(from, to);
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code ?? "";
      const isLocked = platform === "win32" && ["EPERM", "EACCES", "EBUSY"].includes(code);
      if (!isLocked || attempt === maxAttempts) throw error;
      await delay(20 * attempt * attempt);
    }
  }
}
