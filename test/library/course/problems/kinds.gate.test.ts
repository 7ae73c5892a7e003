/** What every kind of problem must do. `-t next-leader` tests one kind. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { ProblemKind } from "../../../../lib/course/problems/kind";
import { kinds } from "../../../../lib/course/problems/kinds";
import { noneOfThese } from "../../../../lib/course/problems/none-of-these";
import { aimsOf, drawProblem, mark, readProblem, roundOf } from "../../../../lib/course/problems/problem";
import type { Problem } from "../../../../lib/course/problems/problem";
import { expectCentralCase } from "./central-cases";

const seeds = 200;
const here = (path: string): URL => new URL(path, import.meta.url);

/** The share of the problems that the most frequent answer solves. */
function bestGuess(answers: readonly (readonly unknown[])[]): number {
  const keys = answers.map((answer) => JSON.stringify(answer.toSorted()));
  return Math.max(...keys.map((key) => keys.filter((other) => other === key).length)) / keys.length;
}

/** The value with each of its parts in turn replaced. */
function* damaged(value: unknown, replacement: unknown): Generator<unknown> {
  yield replacement;
  if (typeof value !== "object" || value === null) return;
  for (const [key, part] of Object.entries(value))
    for (const other of damaged(part, replacement))
      yield Array.isArray(value) ? value.with(Number(key), other) : { ...value, [key]: other };
}

const nameOf = (kind: ProblemKind): string => kind.id.split("/")[1]!;

const withoutNone = (choices: readonly string[]) => choices.filter((choice) => choice !== noneOfThese);

/** The kind's second solver. The seats have none here, because `seats.test.ts` explores all their scenes. */
async function oracleOf(name: string): Promise<(given: unknown, choices: readonly string[]) => readonly string[]> {
  expect(readFileSync(here(`oracles/${name}.ts`), "utf8"), "an oracle imports nothing").not.toMatch(/^import /m);
  const { oracle } = await import(/* @vite-ignore */ `./oracles/${name}.ts`);
  return (given, choices) => {
    const found = (oracle(given, withoutNone(choices)) as string[]).filter((choice) => choices.includes(choice));
    return found.length > 0 ? found : [noneOfThese];
  };
}

describe.each(kinds.map((kind) => [nameOf(kind), kind] as const))("%s", (name, kind) => {
  const aims = aimsOf(kind);
  const rightOf = (problem: Problem) => mark(problem, []).right;

  test("on 200 seeds the oracle agrees, and no blind guess solves over a quarter", async () => {
    const oracle = "scenes" in kind ? undefined : await oracleOf(name);
    const problems = Array.from({ length: seeds }, (_, seed) =>
      drawProblem(kind, aims[seed % aims.length]!, `${seed}`),
    );
    const answers = problems.map(rightOf);
    const choices = problems.map(({ given }) => kind.choices(given));
    for (const [seed, problem] of problems.entries()) {
      const json = JSON.stringify(problem);
      if (oracle)
        expect(oracle(JSON.parse(json).given, choices[seed]!).toSorted(), json).toEqual(answers[seed]!.toSorted());
      expect(readProblem(JSON.parse(json))).toEqual(problem);
      expect(new Set(choices[seed]).size, json).toBe(choices[seed]!.length);
      expect(answers[seed]!.length, json).toBeLessThanOrEqual(kind.hasOneAnswer ? 1 : Infinity);
    }
    const guesses = {
      "by name": bestGuess(answers),
      "by position": bestGuess(answers.map((answer, seed) => answer.map((choice) => choices[seed]!.indexOf(choice)))),
      "ticking all":
        answers.filter((answer, seed) => answer.length === withoutNone(choices[seed]!).length).length / seeds,
    };
    expect(answers.flat().includes(noneOfThese), "it is offered exactly if it can be right").toBe(
      choices.flat().includes(noneOfThese),
    );
    expect(Object.entries(guesses).filter(([, share]) => share > 0.25)).toEqual([]);
    expect(new Set(problems.map((problem) => JSON.stringify(problem))).size).toBeGreaterThan(seeds / 2);
  });

  test("a round has three to six different problems, and each misconception fails one with its hint", () => {
    const round = roundOf(kind, 1);
    expect([3, 4, 5, 6]).toContain(round.length);
    expect(new Set(round.map((problem) => JSON.stringify(problem))).size).toBe(round.length);
    expect(roundOf(kind, 1)).toEqual(round);
    for (const mistake of Object.values(kind.mistakes)) {
      const answerTo = ({ given }: Problem) => kind.choices(given).filter((choice) => mistake.holds(given, choice));
      expect(round.map((problem) => mark(problem, answerTo(problem)).hint)).toContain(mistake.hint);
      expect(mistake.hint, "a hint asks, since the answer may fit by chance").toMatch(/^[^.]+\? /);
    }
  });

  test.each([1, 2])("round %i contains the chapter's central case", (seed) => expectCentralCase(kind, seed));

  test("every choice is explained, in a figure that fits a phone and by a run that is safe", () => {
    for (const { given } of roundOf(kind, 1)) {
      const choices = kind.choices(given);
      const { figure, ...texts } = kind.ask(given);
      const explanations = choices.map((choice) => kind.explain(given, choice));
      const words = [texts, explanations.map(({ title, why }) => [title, why]), kind.claim(given, choices, false)];
      expect(JSON.stringify(words)).not.toMatch(/undefined|NaN|\[object| {2}|""/);
      for (const drawing of [figure, explanations[0]!.figure, explanations.at(-1)!.figure]) {
        const { wide, narrow = wide, targets } = drawing.toAnimation([])[0]!;
        expect(Number(/ width="(\d+)"/.exec(narrow)![1])).toBeLessThanOrEqual(360);
        expect(choices).toEqual(expect.arrayContaining((targets?.wide ?? []).map(({ choice }) => choice)));
      }
      const events = explanations.flatMap(({ run }) => run?.().trace.events ?? []);
      expect(events.filter((event) => event.kind === "violation" || event.kind === "fail")).toEqual([]);
    }
  });

  test("a link with free text or a huge number anywhere is refused", () => {
    const { given } = drawProblem(kind, aims[0]!, "1");
    for (const replacement of ["<b>call me</b>", 1e9])
      for (const other of damaged(given, replacement))
        expect(() => readProblem({ kind: kind.id, given: other }), JSON.stringify(other)).toThrow(RangeError);
  });

  test("its section is in its chapter", () => {
    const notebook = readFileSync(here(`../../../../notebooks/${kind.id.split("/")[0]}.ipynb`), "utf8");
    expect(notebook.includes(`# ${kind.section}\\n"`) || notebook.includes(`# ${kind.section}"`)).toBe(true);
  });
});
