/** Runs the command line, and returns all that it printed. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { courseRoot } from "../../../app/course/paths";

export function runDistlab(...args: readonly string[]): { readonly status: number | null; readonly text: string } {
  const command = [join(courseRoot(), "app/bin/distlab.mjs"), ...args];
  const done = spawnSync(process.execPath, command, { cwd: courseRoot(), encoding: "utf8" });
  return { status: done.status, text: `${done.stdout}${done.stderr}` };
}

export const runChapters = (...args: readonly string[]) => runDistlab("run", ...args);
