/** Temporary folders of cluster runs. They are in .distlab/, because /tmp may be in memory, where fsync is free. */
import { rm, rmdir } from "node:fs/promises";
import { dirname, join } from "node:path";

/** A folder for one run of this process. */
export function runFolder(root: string, name: string): string {
  return join(root, ".distlab/clusters", `${name}-${process.pid}`);
}

/** Removes a run's folder, and its parent if that is then empty. */
export async function removeRunFolder(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  await rmdir(dirname(folder)).catch(() => undefined);
}
