/** `distlab run`, with all that it printed. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { courseRoot } from "../../app/course/paths";

export function runChapters(...args: readonly string[]): { readonly status: number | null; readonly text: string } {
  const command = [join(courseRoot(), "app/bin/distlab.mjs"), "run", ...args];
  const done = spawnSync(process.execPath, command, { cwd: courseRoot(), encoding: "utf8" });
  return { status: done.status, text: `${done.stdout}${done.stderr}` };
}
