/** The course as a learner has it who installs it: packed, installed into an empty folder, and used there. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, statSync } from "node:fs";
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, onTestFinished } from "vitest";
import { writtenOnce } from "../../browser/support/shared-site";

export const repository = join(import.meta.dirname, "../../..");

/** Without what npm tells the scripts that it starts, such as this test: a learner's shell has none of it. */
const environment = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_(package|lifecycle|command|config_local)|INIT_CWD|NODE_ENV|VITEST)/.test(name),
  ),
);

/** A folder that is removed after the file's tests. */
export function temporaryFolder(): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), "distlab-package-")));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** What a command prints. @throws Error with all that it printed when it fails */
export function run(cwd: string, command: string, ...args: string[]): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd, env: environment, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} ${args.join(" ")}: ${error?.message ?? status}\n${stdout}\n${stderr}`);
  return stdout;
}

/** Packs a folder. @returns the tarball's path */
export function pack(folder: string, into: string, ...options: string[]): string {
  const told = run(folder, "npm", "pack", "--json", "--pack-destination", into, ...options);
  const [{ filename }] = JSON.parse(told.slice(told.indexOf("["))) as [{ filename: string }];
  return join(into, filename);
}

/** The course's tarball, packed once in a run of the tests. @returns the path of its copy in `into` */
export async function packedCourse(into: string): Promise<string> {
  const shared = await writtenOnce("tarball", async (folder) => {
    mkdirSync(folder, { recursive: true });
    pack(repository, folder);
  });
  cpSync(shared, into, { recursive: true });
  return join(into, readdirSync(shared)[0]!);
}

/** A later version of a packed course: the chapter's first text and the stub of an exercise have changed. */
export function later(tarball: string, chapter: string, exercise: string): string {
  const folder = join(dirname(tarball), "later");
  mkdirSync(folder);
  execFileSync("tar", ["xf", tarball, "-C", folder]);
  const edit = (path: string, change: (text: string) => string): void => {
    const file = join(folder, "package", path);
    writeFileSync(file, change(readFileSync(file, "utf8")));
  };
  edit("package.json", (text) => text.replace(/"version": "[^"]+"/, '"version": "99.0.0"'));
  edit(`notebooks/${chapter}.ipynb`, (text) => text.replace('"source": [', '"source": [\n    "News. ",'));
  edit(`test/exercises/${exercise}.ts`, (text) => `// News.\n${text}`);
  return pack(join(folder, "package"), dirname(tarball), "--ignore-scripts");
}

/** Each file's path, size and time: what a write would change. */
export function snapshot(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).toSorted();
  return files.map((file) => {
    const { size, mtimeMs } = statSync(join(folder, file));
    return `${file} ${size} ${mtimeMs}`;
  });
}

export interface Served {
  ask(method: string, path: string, body?: unknown): Promise<Response>;
  stop(): void;
}

/** `distlab start`, until it says where. */
export async function start(cwd: string, command: string, ...args: string[]): Promise<Served> {
  const child = spawn(command, [...args, "start", "--no-open", "--port", "0"], { cwd, env: environment });
  // Also when the test fails before it stops the server.
  onTestFinished(() => void child.kill());
  const address = new URL(await addressOf(child));
  const headers = { Authorization: `token ${address.searchParams.get("token")}` };
  return {
    ask: (method, path, body) =>
      fetch(new URL(path, address), { method, headers, ...(body === undefined ? {} : { body: JSON.stringify(body) }) }),
    stop: () => child.kill(),
  };
}

function addressOf(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let told = "";
    const listen = (chunk: Buffer): void => {
      told += String(chunk);
      const [found] = /http:\/\/\S+token=\w+/.exec(told) ?? [];
      if (found !== undefined) resolve(found);
    };
    child.stdout?.on("data", listen);
    child.stderr?.on("data", listen);
    child.once("exit", () => reject(new Error(`distlab start ended: ${told}`)));
  });
}

const program = `
import { checkLinearizable, explore, models, simulate, twoGenerals } from "distlab";
import type { Operation } from "distlab";

const protocol = twoGenerals({ acknowledgements: 2 });
const nodes: readonly string[] = simulate({ protocol, seed: 1 }).nodes;
const read = (client: string, result: number, invoked: number): Operation =>
  ({ client, operation: { kind: "read" }, result, invoked, returned: invoked + 1 });
const judged = checkLinearizable([read("A", 480, 0), read("B", 450, 2)], models.register({ initial: 480 }));
console.log(nodes.join(), explore({ protocol, faults: { drops: 1 } }).holds, judged.verdict);
`;

/** A program of the learner's own: its types are checked, then it runs. */
export function expectProgramRuns(folder: string): void {
  writeFileSync(join(folder, "program.mts"), program);
  const compiler = join(repository, "node_modules/typescript/lib/tsc.js");
  const options = ["--strict", "--skipLibCheck", "--module", "nodenext", "--target", "es2022"];
  run(folder, process.execPath, compiler, ...options, "program.mts");
  expect(run(folder, process.execPath, "program.mjs")).toBe("A,B false violation\n");
}

/** Writes an exercise's right answer as the learner's. */
export function solve(folder: string, exercise: string): string {
  const path = join(folder, "exercises", `${exercise}.ts`);
  cpSync(join(repository, "solutions", `${exercise}.ts`), path);
  return path;
}
