/** Runs a failing case's code with an answer, and tests the cases of an exercise's wrong answers. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { transformSync } from "esbuild";
import { expect, onTestFinished, test, vi } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { grading, isEndless, root } from "./both-ways";
import { solutionOf } from "./mistakes";

const compiled = (text: string): string => `"use strict"; ${transformSync(text, { loader: "ts", format: "cjs" }).code}`;

export async function runCase(id: string, code: string, source: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "distlab-case-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "answer.ts"), source);
  const answer = await grading.loadAnswerAsChecked(id, join(folder, "answer.ts"));
  runInThisContext(`(answer, grading) => {${compiled(code)}}`)(answer, grading);
}

export const gateExercise = "12-leader-election/fencing";
/** These keep state between calls, or fail only a large case. */
const unusualMistakes = new Set(["takes-turns", "one-map-for-all", "large-first-hundred"]);

/** An exercise's wrong answers have similar cases, so every fifth stands for the others. */
const sampleOf = (id: string) =>
  readMutants(root, id).mutants.filter(
    ({ name }, index) => id === gateExercise || index % 5 === 0 || unusualMistakes.has(name),
  );

export function testWrittenCases(id: string): void {
  test(`the written cases of ${id}`, async () => {
    const log = vi.spyOn(console, "log").mockReturnValue();
    onTestFinished(() => log.mockRestore());
    for (const { name, source } of sampleOf(id)) {
      const result = await grading.checkFile({ root, id, source, types: false });
      const { caseCode = "", slip, checks, focus } = result;
      await expect.soft(runCase(id, caseCode, solutionOf(id)), `${name}, with the solution`).resolves.toBeUndefined();
      if (isEndless(result)) {
        await expect.soft(runCase(id, caseCode, source), name).rejects.toThrow(Error);
        continue;
      }
      // A function that equals its stub is reported as unfinished, with its line instead of a case.
      if (slip?.kind === "stub" && caseCode === "") continue;
      const { message } = slip ?? checks.find((check) => check.name === focus)!;
      // What an answer remembers of the written calls can make its check fail at an earlier comparison.
      const same = message.endsWith("remembers something from earlier calls")
        ? /remembers something|expected .*, got /
        : message.replace(/^.* threw \w+: /, "").slice(0, 20);
      await expect.soft(runCase(id, caseCode, source), name).rejects.toThrow(same);
    }
  });
}

/** Prints where a debugger stops, by the program's source map, and the names that it sees there. */
export const debuggerScript = `const session = new (require("node:inspector").Session)();
const maps = new Map();
session.connect();
session.on("Debugger.scriptParsed", ({ params }) => maps.set(params.scriptId, params.sourceMapURL));
session.on("Debugger.paused", ({ params: { callFrames: [{ location, scopeChain }] } }) => {
  const map = new (require("node:module").SourceMap)(JSON.parse(atob(maps.get(location.scriptId).split(",")[1])));
  const { originalSource, originalLine } = map.findEntry(location.lineNumber, location.columnNumber);
  session.post("Runtime.getProperties", { objectId: scopeChain[0].object.objectId }, (_, { result }) =>
    console.log("paused", originalSource, originalLine + 1, result.map(({ name }) => name).join()));
});
session.post("Debugger.enable");`;
