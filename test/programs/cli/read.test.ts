/** `distlab read`. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commandLine } from "./fakes";

const fileOf = (name: string): string =>
  readFileSync(join(import.meta.dirname, `../../../lib/protocols/${name}.ts`), "utf8");
const read = (...typed: string[]) => commandLine({ chapters: {} }).type("read", ...typed);

test.each([
  ["raft", "raft/raft"],
  ["raft/pre-vote", "raft/pre-vote"],
  ["twoPhaseCommit", "commit/two-phase-commit"],
  ["commit/two-phase-commit", "commit/two-phase-commit"],
  ["paxos.ts", "paxos/paxos"],
])("%s prints its file, and nothing else", async (typed, name) => {
  expect(await read(typed)).toMatchObject({ exitCode: 0, out: fileOf(name), error: "" });
});

test("without a name, each protocol is listed with a sentence", async () => {
  const lines = (await read()).out.trimEnd().split("\n");
  expect(lines).toContainEqual(expect.stringMatching(/^raft-election +Raft's leader election, by itself\.$/));
  expect(lines.filter((line) => !/^\S+ +\S.*[.?]$/.test(line))).toEqual([]);
});

test.each(["rafft", "../index", "define"])("%s is refused with the names that are allowed", async (typed) => {
  const { exitCode, out, error } = await read(typed);
  expect({ exitCode, out }).toEqual({ exitCode: 2, out: "" });
  expect(error).toContain(`there is no protocol "${typed}"`);
  expect(error).toMatch(/The protocols are abd-register, .* raft, raft-client, /);
});
