/** A failed check opens with its harm, tells one failure in the chapter's terms, and leads to the hint for it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { describe, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { playerMimeType, type PlayerModel } from "../../../lib/draw/player/model";
import { heightOf } from "../../../lib/course/grading/feedback/fit-to-terminal";
import { resultBundles } from "../../../lib/course/grading/feedback/shown-result";
import { exportsOf } from "./exports-of";

const root = join(import.meta.dirname, "../../..");
const commit = "15-raft-log/advance-commit";
const textOf = (id: string, file: "stub" | "solution"): string =>
  readFileSync(grading.exerciseFiles(root, id)[file], "utf8");
const checked = (id: string, source: string, options: Partial<grading.CheckFileOptions> = {}) =>
  grading.checkFile({ root, id, source, types: false, ...options });
const reportOf = (result: grading.ExerciseResult): string =>
  grading.explainResult(result, { diagram: false, maxLines: 37 });

test("the mistake of figure 8 loses Sam's seat, and the story changes no score", async () => {
  const { source } = readMutant(root, commit, "counts-older-terms");
  const [result, plain] = [await checked(commit, source), await checked(commit, source, { drawings: "none" })];
  expect([plain.harm, plain.checks]).toEqual([undefined, result.checks]);
  const { lines, mark, figure } = result.harm!;
  // An earlier call differs from the rule too, but does no harm yet.
  expect(mark!.text).toMatch(/commits up to entry 2\. Correct code commits nothing new\./);
  expect(lines[mark!.line]).toContain("Sam is told: booked");
  expect(figure).toMatch(/A \(list: Sam\) +\[term 1\] +\[Sam/);
  expect(reportOf(result)).toMatch(/his booking is gone[^]*log \[term 1\]\[term 2\]: expected 0, got 2/);
  expect(grading.loadExercise(root, commit).hints[result.hintOrder![0]! - 1]).toMatch(/^Figure 8/);
  expect(JSON.stringify(resultBundles(result)[1]![playerMimeType])).toContain("his booking is gone");
  const noisy = { ...result, printed: Array(100).fill("x".repeat(150)), typeErrors: Array(9).fill("line 1: no") };
  expect(heightOf([reportOf(noisy)])).toBeLessThanOrEqual(37);
});

test.each(["forgets", "large-last-hundred"])("each stop draws its own request and reply: %s", async (mistake) => {
  const id = "05-two-generals/idempotent-receiver";
  const { harm } = await checked(id, readMutant(root, id, mistake).source);
  const { narration, layout } = harm!.bundle![playerMimeType] as PlayerModel;
  const { stops, names } = narration!;
  expect(stops.length).toBeGreaterThan(1);
  for (const [index, stop] of stops.entries()) {
    const arrows = stop.arrows.map((arrow) => layout.arrows[arrow]!);
    expect(arrows.map(({ to }) => names[to] === "replica")).toEqual([true, false]);
    expect(arrows.filter(({ sent }) => sent <= (stops[index - 1]?.step ?? -1) || sent > stop.step)).toEqual([]);
  }
});

test("a stub gets no story, and its hints in order, whatever its comments", async () => {
  const { harm, hintOrder, untouched } = await checked(commit, `${textOf(commit, "stub")}// later`);
  expect([harm, hintOrder, untouched]).toEqual([undefined, undefined, true]);
});

test("an endless loop that only a story reaches costs nothing", async () => {
  const { source } = readMutant(root, commit, "counts-older-terms");
  const result = await checked(commit, source.replace("): number {", '$& while (leader.log[0]?.command === "null");'));
  expect([result.score, result.problems, result.harm]).toEqual([6, [], undefined]);
});

test("a run that a later check has found comes before the small case", () => {
  const failed = { kind: "example", points: 0, maxPoints: 1, passed: false } as const;
  const run = {
    sentence: "",
    lines: Array.from({ length: 50 }, (_, at) => `event ${at}`),
    size: 50,
    diagram: "",
    bundle: {},
  };
  const checks = [
    { ...failed, name: "a", message: "small", calls: ["f()"] },
    { ...failed, name: "b", message: "paid twice", run },
  ];
  const result = {
    form: "plain" as const,
    id: "00-a/b",
    title: "B",
    score: 0,
    maxScore: 2,
    passed: false,
    checks,
    typeErrors: [],
    problems: [],
    printed: [],
    milliseconds: 1,
  };
  const report = reportOf(result);
  expect(report).toMatch(/paid twice[^]*event 49[^]*small/);
  expect(heightOf([report])).toBe(37);
  expect(report.match(/\d\. event/g)!.length + Number(/(\d+) more lines/.exec(report)![1])).toBe(50);
  const thrown = { ...result, checks: [{ ...failed, name: "a", message: "state\n".repeat(50) }] };
  expect(heightOf([reportOf(thrown)])).toBe(37);
  expect(reportOf({ ...result, untouched: true })).not.toContain("paid twice");
});

test("what was not checked gets no cross", async () => {
  const id = "14-raft-election/two-leaders";
  const slip = await checked(id, textOf(id, "solution").replace("nth: 1", "nth: 5"));
  expect(reportOf(slip)).toContain("– the schedule has at most 12 moves  not checked");
  expect(reportOf(await checked(id, "export const = ;"))).not.toContain("✗");
  expect(reportOf(await checked(id, textOf(id, "solution")))).toContain("You did it");
});

test("the chapter's helper may be imported", async () => {
  const id = "13-paxos/proposer";
  const source = textOf(id, "solution").replace(
    "isAbove(accepted, highest)",
    "compareBallots(accepted.ballot, highest.ballot) > 0",
  );
  expect(source).toContain("compareBallots(");
  expect(await checked(id, `import { compareBallots } from "distlab";\n${source}`)).toMatchObject({
    problems: [],
    passed: true,
  });
});

test("the marked call shows the field in which a message differs from the rule's", async () => {
  const id = "17-two-and-three-phase-commit/participant";
  const { harm } = await checked(id, textOf(id, "solution").replace(/"Vote", yes[^}]*/g, '"Vote", yes: canCommit '));
  expect(harm!.mark!.text).toMatch(/yes: true.*Correct code .*yes: false/);
});

test.each([
  ["02-eight-fallacies/reliable-call", /last === undefined/, "!last?.id", "the id 0"],
  ["08-replication/session-guarantees", /position >= /, "position > ", "need not be ahead"],
  ["14-raft-election/request-vote", /term > state/, "term >= state", "one vote per term"],
])("%s: the first hint is about the slip at %s", async (id, right, wrong, words) => {
  const { hintOrder } = await checked(id, textOf(id, "solution").replace(right, wrong), { drawings: "none" });
  expect(grading.loadExercise(root, id).hints[hintOrder![0]! - 1]).toContain(words);
});

describe("a story shows the cause", () => {
  const harmOf = (id: string, name: string) =>
    grading.findHarm(
      grading.loadExercise(root, id),
      grading.directAnswer(exportsOf(readMutant(root, id, name).source)),
    )!;

  test("of a booking that is in every log, but not on the list", () => {
    const { lines, mark, figure } = harmOf("15-raft-log/append-entries", "commit-to-own-length");
    expect(lines[mark!.line]).toContain("A takes Ben's booking for committed");
    expect(figure).toMatch(/A \(list: Ben\)[^]*B \(list: Sam\)/);
  });

  test("of a missing reply, and introduces the customer who waits", () => {
    const { lines, mark, sentence, figure } = harmOf("13-paxos/acceptor", "first-value-is-final");
    expect(lines[mark!.line]).toMatch(/^Kim asks B for the lamp.*A ignores the request/);
    expect([mark!.text, sentence]).toEqual([
      expect.stringContaining("accept() at A does not reply"),
      expect.stringContaining("Kim"),
    ]);
    expect(figure).toMatch(/ballot 1A \(not chosen\) +\[Ann\]/);
  });

  test.each([
    ["takes-back-its-yes", "A copy of the request to vote"],
    ["obeys-a-late-abort", "C finds no record"],
  ])("of a participant that aborts while the other commits: %s", (name, cause) => {
    const { lines, mark, sentence } = harmOf("17-two-and-three-phase-commit/participant", name);
    expect(lines[mark!.line]).toContain(cause);
    expect(sentence).toContain("P1 has aborted and P2 has committed");
  });

  test("that is only a timer", () => {
    expect(harmOf("14-raft-election/request-vote", "no-timer").mark!.text).toMatch(
      /It does not touch the timer "election"\. Correct code sets the timer "election"\.$/,
    );
  });
});

test("money from nowhere fails the check of every run", async () => {
  const id = "17-two-and-three-phase-commit/participant";
  const { checks, score } = await checked(id, readMutant(root, id, "no-record-is-working").source);
  expect([score, checks.at(-1)!.message]).toEqual([8, expect.stringContaining("Ann gets €30")]);
});

const createLock = () => {
  let holders = 0;
  return { take: () => ++holders === 1 };
};

const twoClients: grading.StoryScript = (story, answer) => {
  const lock = answer.create("createLock");
  story.message("Ann", "Lock", "Take", { lost: true });
  story.restart("Ann");
  const holders = ["Ann", "Bob"].filter((name) => {
    story.message(name, "Lock", "Take");
    const isGranted = lock.call("take");
    story.message("Lock", name, isGranted ? "Granted" : "Refused");
    story.say(`${name} is ${isGranted ? "granted" : "refused"} the lock.`);
    return isGranted;
  });
  if (holders.length === 2) story.broken("Both hold the lock.");
  if (holders.length === 0) story.unanswered("Nobody gets the lock.");
};

describe("a teacher's exercise", () => {
  const checks = ["one holder", "one waiter"].map((name) => grading.example({ name, points: 1, run() {} }));
  const options = { kind: "write", exports: ["createLock"], hints: ["a", "b"], difference: "", checks } as const;

  test("can tell a story without a protocol, which is drawn and marked", () => {
    const exercise = grading.exercise({ ...options, harm: { stories: [twoClients], rule: { createLock } } });
    const errors: unknown[] = [];
    const harmOf = (create: typeof createLock) =>
      grading.findHarm(exercise, grading.directAnswer({ createLock: create }), (error) => errors.push(error));
    const harm = harmOf(() => ({ take: () => true }))!;
    expect(errors).toEqual([]);
    expect(harm.mark).toEqual({
      line: 1,
      text: expect.stringContaining("returns true. Correct code returns false."),
      correctionAt: harm.mark!.text.indexOf("Correct code"),
    });
    expect(harm.bundle!["image/svg+xml"]).toContain("Granted");
    expect(harmOf(() => ({ take: () => false }))!.kind).toBe("no answer");
    expect(harmOf(createLock)).toBeUndefined();
  });

  test("can let a check fail for a story's broken promise, and for a missing reply once another check has failed", () => {
    const everyRun = grading.withStories([twoClients], checks[1]!);
    const failing = grading.example({ name: "first", points: 1, run: () => grading.expectTrue(false, "no") });
    const messageFor = (take: () => boolean, first: grading.Check): string | undefined => {
      const exercise = grading.exercise({ ...options, checks: [first, everyRun] });
      const result = grading.runChecks(exercise, grading.directAnswer({ createLock: () => ({ take }) }))[1]!;
      return result.passed ? undefined : result.message;
    };
    expect(messageFor(() => true, checks[0]!)).toBe("Both hold the lock.");
    expect(messageFor(() => false, checks[0]!)).toBeUndefined();
    expect(messageFor(() => false, failing)).toBe("Nobody gets the lock.");
  });

  test("quotes an answer's text on one short line", () => {
    const echo: grading.StoryScript = (story, answer) => {
      const text = String(answer.call("greet"));
      story.say(text);
      story.broken(text);
    };
    const exercise = grading.exercise({ ...options, harm: { stories: [echo] } });
    const { lines, sentence } = grading.findHarm(exercise, grading.directAnswer({ greet: () => "no\n".repeat(900) }))!;
    expect(sentence).toMatch(/^no no /);
    expect(heightOf([lines, sentence])).toBe(8);
  });

  test("keeps a plain list of hints, and must tie a hint to one check that exists", () => {
    expect(grading.exercise(options).hintTies).toBeUndefined();
    const tiedTo = (part: string) => grading.exercise({ ...options, hints: ["a", { text: "b", checks: [part] }] });
    expect(tiedTo("waiter")).toMatchObject({
      hints: ["a", "b"],
      hintTies: [{ checks: [] }, { checks: ["one waiter"] }],
    });
    expect(() => tiedTo("one")).toThrow("fits 2 checks");
    expect(() => tiedTo("two")).toThrow("fits 0 checks");
  });
});
