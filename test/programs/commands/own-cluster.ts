/** Types `distlab cluster` with a file of one's own, through the built command line. */
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

export const root = join(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "distlab-own-cluster-"));
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

/** @param onOut is given all of the standard output whenever it grows */
export function cluster(
  text: string,
  script: readonly string[],
  flags: readonly string[] = [],
  onOut = (_out: string) => {},
) {
  writeFileSync(join(folder, "mine.ts"), text);
  const args = [join(root, "app/dist/cli/main.js"), "cluster", "mine.ts", ...flags];
  const child = spawn(process.execPath, args, { cwd: folder, env: { ...process.env, DISTLAB_HOME: folder } });
  child.stdin.end(script.join("\n"));
  let [out, error] = ["", ""];
  child.stdout.on("data", (chunk) => onOut((out += String(chunk))));
  child.stderr.on("data", (chunk) => (error += String(chunk)));
  return new Promise<{ status: number | null; out: string; error: string }>((resolve) => {
    child.once("close", (status) => resolve({ status, out, error }));
  });
}

export const solution = (name: string) => readFileSync(join(root, "solutions/24-build-a-store", name), "utf8");
