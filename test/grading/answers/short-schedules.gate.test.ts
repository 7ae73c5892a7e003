/** Points for a short schedule are for one that breaks something: nothing is shorter than a schedule that is none. */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { grading as Grading } from "distlab";
import { expect, test } from "vitest";
import { schedule as playedOn } from "../../variants/18-sagas/dirty-read/plays-to-the-end";

// The built library: the checks of an exercise load the one that runs already.
const { grading } = createRequire(import.meta.url)("../../../lib/dist/index.js") as {
  readonly grading: typeof Grading;
};
const root = fileURLToPath(new URL("../../..", import.meta.url));

const broken = grading
  .exerciseIds(root)
  .map((id) => grading.loadExercise(root, id))
  .filter(({ kind, exports }) => kind === "break" && exports[0] === "schedule");
const judged = (exercise: Grading.Exercise, schedule: readonly object[]): readonly Grading.CheckResult[] =>
  grading.runChecks(exercise, grading.directAnswer({ schedule }), { drawings: "none" });

test("there are exercises with one schedule", () => expect(broken.length).toBeGreaterThan(5));

test.each(broken.map((exercise) => [exercise.id, exercise] as const))(
  "%s: a schedule that cannot be played earns nothing",
  (_id, exercise) => {
    const results = judged(exercise, [{ kind: "deliver", from: "nobody", to: "nowhere", nth: 1 }]);
    expect(results.filter(({ points }) => points > 0).map(({ name }) => name)).toEqual([]);
    expect(results.at(-1)!.message).toMatch(/the length of schedule counts only if the moves break/);
  },
);

test.each([
  [[null], "schedule[0] is null; it must be a move"],
  [[{ kind: "timer", node: "A", timer: "election" }, 7], "schedule[1] is 7; it must be a move"],
  [[{}], "schedule[0] is {}; it must be a move"],
  [{}, "schedule is {}; it must be a list of moves"],
  [[], "the schedule is empty"],
])("%j is told what is no move in it, by every check", (schedule, message) => {
  const results = judged(grading.loadExercise(root, "12-leader-election/split-brain"), schedule as object[]);
  expect(results.map((result) => result.message)).toEqual(results.map(() => message));
});

test("the checks of a schedule find it under any name, and say that name", () => {
  const { checks } = grading.loadExercise(root, "12-leader-election/split-brain");
  const { wrong } = checks.find(({ schedule }) => schedule !== undefined)!.schedule!;
  const exercise = grading.exercise({
    kind: "break",
    exports: ["moves"],
    hints: ["Look.", "Move."],
    difference: "None.",
    checks: [
      grading.possible({ name: "the moves are possible", points: 1, exported: "moves", wrong, kinds: ["timer"] }),
      grading.short({ points: 1, exported: "moves", wrong, most: 9 }),
    ],
  });
  const messages = (moves: readonly object[]) =>
    grading.runChecks(exercise, grading.directAnswer({ moves })).map(({ message }) => message);
  const unbroken = "was not checked, because the length of moves counts only if the moves break the protocol";
  expect(messages([{ kind: "timer", node: "A", timer: "election" }])).toEqual(["as expected", unbroken]);
  expect(messages([{ kind: "crash", node: "A" }])[0]).toBe('moves[0].kind is "crash"; it must be timer');
  expect(messages([{ kind: "timer", node: "A", timer: "none" }])[0]).toMatch(/^moves\[0\]/);
});

test("one that can be played and breaks nothing has not earned its shortness either", () => {
  const exercise = grading.loadExercise(root, "12-leader-election/split-brain");
  const results = judged(exercise, [{ kind: "timer", node: "A", timer: "election" }]);
  expect(results.map(({ passed }) => passed)).toEqual([true, false, false]);
  expect(results[2]).toMatchObject({ happened: "nothing goes wrong" });
});

test("moves after the one that breaks the protocol cost nothing if they are possible", () => {
  const exercise = grading.loadExercise(root, "18-sagas/dirty-read");
  const failing = (moves: readonly object[]) => judged(exercise, moves).filter(({ passed }) => !passed);
  expect(failing(playedOn)).toEqual([]);
  expect(failing([...playedOn, { kind: "deliver", from: "ship", to: "saga", nth: 9 }])).toHaveLength(3);
});

const timer = (node: string) => ({ kind: "timer", node, timer: "election" });
const deliver = (from: string, to: string) => ({ kind: "deliver", from, to, nth: 1 });

test("a move that is not possible is shown after the moves before it, with what could happen instead", () => {
  const exercise = grading.loadExercise(root, "12-leader-election/split-brain");
  const [{ calls } = {}] = judged(exercise, [timer("A"), deliver("B", "A"), timer("C")]);
  expect(calls).toHaveLength(4);
  expect(calls![0]).toMatch(/1\. A's timer election fires, .*sends RequestVote .* to B and C and D$/);
  expect(calls![1]).toBe('  2. { kind: "deliver", from: "B", to: "A", nth: 1 }   ✗ not possible');
  expect(calls![2]).toContain("RequestVote from A to B (nth 1)");
  expect(calls![3]).toContain('B\'s "election"');
});

test("of a schedule that is too long, every move is marked that the goal does not need", () => {
  const exercise = grading.loadExercise(root, "12-leader-election/split-brain");
  const elected = (one: string, other: string) => [timer(one), deliver(one, other), deliver(other, one)];
  const beats = Array.from({ length: 4 }, () => ({ kind: "timer", node: "A", timer: "heartbeat" }));
  const { calls, note } = judged(exercise, [...elected("A", "B"), ...beats, ...elected("C", "D")]).at(-1)!;
  expect(note).toBe("The goal does not depend on 4 moves of this schedule.");
  expect(calls!.flatMap((line, at) => (line.includes("✗") ? [at + 1] : []))).toEqual([4, 5, 6, 7]);
});
