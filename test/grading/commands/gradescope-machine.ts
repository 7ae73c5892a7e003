/** Installs the grader for Gradescope in the folders that its documentation describes, and runs it where namespaces are forbidden. */
import { spawn, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect } from "vitest";
import { gradescopeFiles } from "../../../app/classroom/portable/gradescope";
import { schemaFaults } from "../class/formats/schemas";
import { id, root } from "../class/submissions/class";

export const machine = mkdtempSync(join(tmpdir(), "distlab-gradescope-"));
afterAll(() => rmSync(machine, { recursive: true, force: true }));
export const at = (...path: string[]): string => join(machine, ...path);

export const node = { name: "node/bin/node", bytes: readFileSync(process.execPath), isExecutable: true };
export const store = "24-build-a-store/store";
export const files = gradescopeFiles(root, [id, store], node, 1);

export function install(archive: typeof files): void {
  rmSync(at("source"), { recursive: true, force: true });
  for (const { name, bytes, isExecutable } of archive) {
    mkdirSync(dirname(at("source", name)), { recursive: true });
    writeFileSync(at("source", name), bytes, { mode: isExecutable ? 0o755 : 0o644 });
  }
  cpSync(at("source/run_autograder"), at("run_autograder"));
  expect(spawnSync("bash", [at("source/setup.sh")]).status).toBe(0);
}
beforeAll(() => install(files));

/** Only root may give a namespace all users. Others run the grader as they are. */
export const isRoot = process.platform === "linux" && process.getuid?.() === 0;

const forbidding =
  'echo 0 > /proc/sys/user/max_user_namespaces && exec setpriv --bounding-set=-sys_admin --inh-caps=-sys_admin -- "$@"';
const waiting = 'read -r _; exec bash -c "$0" bash "$@"';

/**
 * Runs a program as root where no namespaces can be made, and nothing mounted: what a container allows. For that it gets
 * a user namespace of its own, with all users, in which no further ones may be made.
 */
async function inContainer(program: string): Promise<{ readonly status: number | null; readonly complaint: string }> {
  const env = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin" };
  const namespace = ["unshare", "--user", "bash", "-c", waiting, forbidding];
  const [file = "", ...args] = [...(isRoot ? namespace : []), program];
  const child = spawn(file, args, { cwd: machine, env });
  let complaint = "";
  child.stderr.on("data", (part: Buffer) => (complaint += part.toString()));
  const ended = new Promise<number | null>((resolve) => child.once("close", resolve));
  if (isRoot) {
    const own = readlinkSync("/proc/self/ns/user");
    while (child.exitCode === null && readlinkSync(`/proc/${child.pid}/ns/user`) === own) await delay(5);
    for (const kind of ["uid", "gid"]) writeFileSync(`/proc/${child.pid}/${kind}_map`, "0 0 65536\n");
  }
  child.stdin.end("\n");
  return { status: await ended, complaint };
}

export interface Results {
  readonly score: number;
  readonly output: string;
  readonly tests: readonly { readonly visibility: string; readonly output: string }[];
}

export async function judged(answer: string, name: string): Promise<Results> {
  for (const folder of ["submission", "results"]) {
    rmSync(at(folder), { recursive: true, force: true });
    mkdirSync(at(folder));
  }
  writeFileSync(at("submission", name), answer);
  const { status, complaint } = await inContainer(at("run_autograder"));
  expect([status, complaint]).toEqual([0, expect.stringContaining("1/1")]);
  const results = JSON.parse(readFileSync(at("results/results.json"), "utf8")) as Results;
  expect(schemaFaults("gradescope", results)).toEqual([]);
  return results;
}
