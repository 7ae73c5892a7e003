/** Runs the command line, and returns all that it printed. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { courseRoot } from "../../../app/course/paths";

interface Ended {
  readonly isOk: boolean;
  readonly text: string;
}

export function runDistlab(...args: readonly string[]): Promise<Ended> {
  const command = [join(courseRoot(), "app/bin/distlab.mjs"), ...args];
  return new Promise((resolve) => {
    execFile(process.execPath, command, { cwd: courseRoot() }, (error, stdout, stderr) =>
      resolve({ isOk: error === null, text: stdout + stderr }),
    );
  });
}
