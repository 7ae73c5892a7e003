/** Importing this gives a test file a project of `distlab new`, and ways to type commands in it. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { env, main, root } from "./built";
import { commandLine } from "./fakes";

export const outside = mkdtempSync(join(tmpdir(), "distlab-own-"));
export const project = join(outside, "my-protocol");
export const read = (path: string): string => readFileSync(path, "utf8").replaceAll("\r\n", "\n");
export const template = read(join(root, "app/cli/template/protocol.ts"));

export function type(line: string, cwd = project) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, ...line.split(" ")], {
    cwd,
    env,
    encoding: "utf8",
  });
  return { status, stdout, stderr };
}

export function typeWith(text: string, line: string) {
  writeFileSync(join(project, "mine.ts"), text);
  return type(`${line} mine.ts`);
}

/** What `explore` says about a file that its type check refuses. No code of the file runs, so this process will do. */
export async function refusalOf(file: string): Promise<string> {
  const { exitCode, out, error } = await commandLine({ course: root, cwd: project }).type("explore", file);
  expect([exitCode, out]).toEqual([1, ""]);
  return error;
}

beforeAll(() => expect(type("new my-protocol", outside)).toMatchObject({ status: 0, stderr: "" }));
afterAll(() => rmSync(outside, { recursive: true, force: true, maxRetries: 5 }));

export const misspelt = `import { basename } from "node:path";
import { everyStep } from "distlab/core";
import type { Protocol } from "distlab";
type State = { term: number };
const A: Protocol<State, null, "tick"> = {
  name: basename(process.cwd()),
  start: (_self, _saved, out) => (out.setTimer("tick", [1, 1]), { term: 1 }),
  onTimer: (state) => void (state.term = 0),
  onMessage() {},
};
const rises = everyStep("a term rises", (state: State) => state.trem, (before, after) => after > before);
export default { protocol: { A }, properties: [rises] };
`;
