/** The report that a terminal or a cell prints, word for word, and what gives way when it has to be short. */
import { describe, expect, test } from "vitest";
import { differenceOf } from "../../../lib/course/grading/feedback/difference";
import { condenseRunLines, explainResult, plainHint } from "../../../lib/course/grading/feedback/explain";
import { failuresToShow } from "../../../lib/course/grading/feedback/select-report-parts";
import { fitted, heightOf } from "../../../lib/course/grading/feedback/fit-to-terminal";
import { measureHistories, measureText } from "../../../lib/course/grading/feedback/measures";
import { resultBundles } from "../../../lib/course/grading/feedback/shown-result";
import { checkMimeType } from "../../../lib/course/grading/result";
import { hintsFor, tieOf } from "../../../lib/course/grading/hints";
import type { LabEvidence } from "../../../lib/course/labs/evidence";
import { evidenceLines } from "../../../lib/course/labs/storyboard/text";
import { failing, frameOf, labResultOf, passing, resultOf, runOf } from "./results";

const numbered = (word: string, length: number): string[] => Array.from({ length }, (_, at) => `${word} ${at + 1}`);
const run = runOf({
  bundle: { "text/plain": "the run" },
  diagram: "A → B",
  printed: [{ step: "5 ms: A sends", lines: ["hi"] }],
});
const checks = [
  passing("starts", { coverage: "40 runs" }),
  passing("ends", { message: "in 3 steps" }),
  failing("adds", { expected: "3", happened: "2", note: "A note.", calls: ["add(1)"], hint: "*Carry* it." }),
  failing("pays", { points: 2, run, replay: "one();\ntwo();", hint: "Pay once." }),
  failing("is short", { unchecked: true, message: "was not reached" }),
];
const harm = {
  kind: "broken promise",
  sentence: "Ann pays twice.",
  lines: ["Ann asks.", "She asks again.", "She looks."],
  mark: { line: 1, text: "Yours pays. Correct code refuses.", correctionAt: 12 },
  figure: "A [x]\nB [y]",
  bundle: { "text/plain": "the story" },
} as const;
const evidence: LabEvidence = { kind: "violation", rule: "nothing is lost", situation: "a crash", isShrunk: false };

describe("a report", () => {
  test("tells a run, the small case, and then all checks", () => {
    expect(explainResult(resultOf(checks, { typeErrors: ["line 3: no"], printed: ["one"] }))).toMatchInlineSnapshot(`
      "Sum  26 of 39 points  24-sums/my-sum

      ✗ pays
        pays is wrong

        The smallest run that shows the problem, 2 events:
          1. A sends
          2. B receives

        Your code printed in this run:
          5 ms: A sends
            > hi

        A → B

        To replay it in a notebook cell:
          one();
          two();

      ✗ adds
        adds is wrong
        expected: 3
        happened: 2
        A note.

        The case, step by step:
        add(1)

        Hint: Carry it.

        ✓ starts  12/12 · 40 runs
        ✓ ends  12/12 · in 3 steps
        ✗ adds  0/5
        ✗ pays  2/5
        – is short  not checked

      TypeScript says:
        line 3: no

      Your code printed:
        one"
    `);
  });

  test("tells a story in place of a run, unless all is wanted", () => {
    const result = resultOf([checks[3]!], { harm });
    expect(explainResult(result)).toMatchInlineSnapshot(`
      "Sum  2 of 5 points  24-sums/my-sum

      What your code does to its users:
          1. Ann asks.
          2. She asks again.
             ↑ Yours pays.
               Correct code refuses.
          3. She looks.
        Ann pays twice.
             A [x]
             B [y]

      ✗ pays
        pays is wrong

        Hint: Pay once.
        Your code printed in this run:
          5 ms: A sends
            > hi

        ✗ pays  2/5"
    `);
    expect(explainResult(result, { full: true })).toContain("2. B receives");
  });

  test("lists a lab's stages, without ticks or points after the first runs", () => {
    const stages = [
      [passing("counts", { note: "A remark.", coverage: "40 runs" })],
      [failing("survives", { evidence, seed: 7201, run, hint: "Save." })],
    ];
    expect(explainResult(labResultOf(stages, { isQuick: true, startedFrom: 1 }))).toMatchInlineSnapshot(`
      "Sum  A failure in the first runs  24-sums/my-sum
        This answer goes on from the course's solution of stage 1.
        Stage 1: Count
          … counts  40 runs
            A remark.
        Stage 2: Crash
          ✗ survives
        Stage 3: Cost · not checked yet

      ✗ Stage 2: survives
        Broken rule: nothing is lost
        What happened: survives is wrong
        Found by: a crash (seed 7201)
        Hint: Save.
        Your code printed in this run:
          5 ms: A sends
            > hi
        The whole run: npx distlab check 24-sums/my-sum --full"
    `);
    expect(explainResult(labResultOf(stages))).toContain("✓ counts  12/12 · 40 runs\n");
  });

  test("of a pass is never shortened", () => {
    expect(explainResult(resultOf([passing("adds")], { difference: "It folds." }), { maxLines: 1 })).toBe(
      "Sum  12 of 12 points  24-sums/my-sum\n  ✓ adds  12/12\n\nAnd then: It folds.",
    );
  });

  test("that is too long loses its passed checks first, and then the failed ones", () => {
    const whole = explainResult(resultOf(checks));
    const shorterBy = (lines: number) =>
      explainResult(resultOf(checks), { maxLines: heightOf([whole]) - lines })
        .split("\n\n")
        .at(-1);
    const count = "  2 of 5 checks passed (npx distlab check 24-sums/my-sum --full shows all)";
    expect([0, 2, 3].map(shorterBy)).toEqual([
      whole.split("\n\n").at(-1),
      `  ✗ adds  0/5\n  ✗ pays  2/5\n${count}`,
      count,
    ]);
  });

  test("has five type errors and twenty printed lines", () => {
    const endOf = (count: number) =>
      explainResult(resultOf([], { typeErrors: numbered("error", 6), printed: numbered("line", count) }))
        .split(/\n\s*/)
        .slice(1);
    const lines = ["TypeScript says:", ...numbered("error", 5), "Your code printed:", ...numbered("line", 20)];
    expect([endOf(20), endOf(21)]).toEqual([lines, [...lines, "… and more"]]);
  });

  test("in a cell has one drawing, and its points as data", () => {
    const tag = { [checkMimeType]: { id: "24-sums/my-sum", score: 26, maxScore: 39 } };
    expect(resultBundles(resultOf(checks))).toEqual([
      { ...tag, "text/plain": expect.not.stringContaining("A → B") },
      { ...tag, ...run.bundle },
    ]);
    expect(resultBundles(resultOf(checks, { harm }))[1]).toEqual({ ...tag, ...harm.bundle });
    expect(resultBundles(labResultOf([], { isQuick: true }))).toMatchObject([
      { [checkMimeType]: { isQuick: true }, "text/plain": expect.stringContaining("first runs") },
    ]);
  });
});

test("a second failure is explained if its run has up to 60 events, and a handler's error alone", () => {
  const failures = [failing("first"), ...[61, 60, 5].map((size) => failing(`${size}`, { run: { ...run, size } }))];
  const error = failing("error", { evidence: { ...evidence, kind: "error" } });
  expect([failures, [...failures, error]].map((list) => failuresToShow(resultOf(list, { form: "lab" })))).toEqual([
    [failures[0], failures[2]],
    [error],
  ]);
});

test("a run's cycles are counted, whatever their times", () => {
  const condensed = (letters: string) =>
    condenseRunLines([...letters].map((letter, at) => `${letter} ${at} ms`)).map((line) => line.trim());
  expect(condensed("sababababae")).toEqual([
    "1. s 0 ms",
    "2. a 1 ms",
    "3. b 2 ms",
    "… events 2 to 3 happen 3 more times …",
    "10. a 9 ms",
    "11. e 10 ms",
  ]);
  expect([condensed("aaaaa"), condensed("aaaa").length]).toEqual([
    ["1. a 0 ms", "… event 1 happens 4 more times …"],
    4,
  ]);
});

test("the tallest list loses its middle, and colours take no room", () => {
  expect(fitted(["title", numbered("a", 3), numbered("b", 14)], 8, "!")).toEqual([
    "title",
    ...numbered("a", 3),
    "b 1",
    "       … 11 more lines …!",
    "b 13",
    "b 14",
  ]);
  expect([`\u001B[31m${"x".repeat(100)}\u001B[39m`, "x".repeat(101), ""].map((line) => heightOf([line]))).toEqual([
    1, 2, 1,
  ]);
});

test("a storyboard without room drops its least important step, but not that step's delay and cut links", () => {
  const frames = [
    frameOf(1, "A asks", { rank: 1 }),
    frameOf(2, "B waits", { rank: 2, waits: ["Ask is delayed"], when: "5 ms", links: "links cut: A → B" }),
    frameOf(13, "A fails", { rank: 0, when: "9 ms" }),
  ];
  const linesIn = (room: number) =>
    evidenceLines({ ...evidence, storyboard: { subject: "", steps: 13, columns: [], frames } }, "", 1, room).slice(
      2,
      -1,
    );
  expect(linesIn(8)).toHaveLength(5);
  expect(linesIn(7)).toEqual([
    "  2 of 13 steps:",
    "   1. A asks",
    "    … Ask is delayed",
    "  13. A fails (9 ms, links cut: A → B)",
  ]);
});

test("a measure has the last stage's par, and its five values before", () => {
  const measures = (value: number, par = 20) => [{ name: "delay", unit: "ms", value, par }];
  const attempts = [1, 1234.6, 99.44, 4, 5, 0.12345, 20.06].map((value) => ({
    at: "",
    measures: [...measures(0), ...measures(value)],
  }));
  const result = resultOf([passing("a", { measures: measures(0, 50) }), passing("b", { measures: measures(20.06) })], {
    attempts,
  });
  expect(measureHistories(result).map(measureText)).toEqual([
    "delay: 20.1 ms (par 20); before: 1235, 99.4, 4, 5, 0.123",
  ]);
});

test("long results are cut to where they differ", () => {
  const long = "x".repeat(300);
  expect(differenceOf([long, { long, n: 1 }], [long, { long, n: 2 }])).toEqual({
    place: ", at [1].n",
    expected: "1",
    happened: "2",
  });
  expect(differenceOf([long], [long, 7])).toEqual({ place: ", at [1]", expected: "nothing", happened: "7" });
  expect(differenceOf(`${long}a`, `${long}b`).happened).toBe(`…${"x".repeat(40)}b"`);
});

test("hints follow the failures, those for a message first, and the general ones last", () => {
  const tied = (name: string, when?: RegExp) => ({ text: "", checks: [name], ...(when && { when }) });
  const hints = [
    "general",
    tied("pays"),
    tied("adds"),
    tied("adds", /WRONG/i),
    tied("adds", /late/),
    tied("starts"),
    tied("short"),
  ];
  const ties = hints.map((hint) => tieOf(hint, [...checks.map(({ name }) => name), "adds twice"]));
  expect([hintsFor(ties, resultOf(checks)), hintsFor(ties, resultOf([checks[0]!]))]).toEqual([
    { hintOrder: [4, 3, 2, 1] },
    {},
  ]);
  expect(plainHint("*Not* `a *b* c`, *but* 2 * 3")).toBe("Not `a *b* c`, but 2 * 3");
});
