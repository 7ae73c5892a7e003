/** Runs a notebook of an earlier release with today's kernel and library. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { courseRoot } from "../../../app/course/paths";
import { notebookOf } from "./read";
import type { KeptCell } from "./read";

/** What `distlab run` prints of the cells that fail; nothing where none does. */
export async function faultsOf(name: string, cells: readonly KeptCell[]): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "distlab-earlier-"));
  try {
    const path = join(folder, name);
    writeFileSync(path, notebookOf(cells));
    const command = [join(courseRoot(), "app/bin/distlab.mjs"), "run", "--keep-going", "--timeout", "600", path];
    // What its reader predicts and hands in goes to a folder of its own.
    const env = { ...process.env, DISTLAB_HOME: join(folder, "home") };
    return await new Promise((resolve) => {
      execFile(process.execPath, command, { env }, (error, stdout) => resolve(error ? stdout + error.message : ""));
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
