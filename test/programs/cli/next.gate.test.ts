/** `next` and a bare `hint` follow the learner through the sample course. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { write } from "../work/term/teacher";
import { commandLine } from "./fakes";
import { useSampleCourse } from "../../support/sample-course";

const course = useSampleCourse();
// The tour's chapters that the sample lacks.
for (const id of ["06-failure-detection", "08-replication", "on-call"])
  write(
    join(course, `notebooks/${id}.ipynb`),
    JSON.stringify({ nbformat: 4, cells: [], metadata: { distlab: { id } } }),
  );
const day = (number: number): string => new Date(Date.UTC(2020, 0, number)).toISOString();

/** For each exercise that was checked, one a day from day 1 on: its best score, and its stage. */
type Results = Record<string, readonly [best: number, stage?: number]>;

/** @param others the learner's other records, by name */
function learner(results: Results, others: object = {}) {
  const { root, type } = commandLine({ course });
  const records = Object.entries(results).map(([id, [best, stage]], index) => [
    id,
    {
      score: 0,
      best,
      maxScore: 1,
      stage,
      last: { at: day(1 + index), version: "", result: { checks: [], problems: [] } },
    },
  ]);
  for (const [name, record] of Object.entries({ exercises: Object.fromEntries(records), ...others }))
    write(join(root, `.distlab/${name}.json`), JSON.stringify(record));
  // A lab whose file is the stub counts as reset.
  for (const [id, [, stage]] of Object.entries(results))
    if (stage !== undefined) write(join(root, `exercises/${id}.ts`), "// mine\n");
  return { root, type, say: async (...args: string[]) => (await type(...args)).out };
}

const reading = (chapter: string, number: number) => ({
  progress: { chapters: { [chapter]: { openedAt: day(number), readAt: day(number) } } },
});
const [lamport, vector, store] = ["07-clocks/lamport", "07-clocks/vector-clock", "24-build-a-store/store"];
const raftLog: Results = { "15-raft-log/append-entries": [12], "15-raft-log/advance-commit": [11] };
const election: Results = { "14-raft-election/request-vote": [13], "14-raft-election/two-leaders": [5] };

test("next 13 says what to read and for how long, and the choice holds for next and hint", async () => {
  const { root, say, type } = learner({ [lamport]: [1] });
  expect(await say("next")).toContain("  1 of 10 points, about 25 min\n");
  expect(existsSync(join(root, ".distlab/progress.json"))).toBe(false);
  const shown = await say("next", "13");
  expect(shown.split("\n")).toEqual([
    "The acceptor  11 points, about 60 min",
    "  read    chapter 13, “Paxos: consensus on one value”, 45 min (npx distlab start)",
    "  edit    exercises/13-paxos/acceptor.ts",
    "  check   npx distlab check 13-paxos/acceptor --watch",
    "  hint    npx distlab hint 13-paxos/acceptor",
    "  route   The whole course (all routes: npx distlab next --route)",
    "",
  ]);
  expect(existsSync(join(root, "exercises/13-paxos/acceptor.ts"))).toBe(true);
  expect(await say("next")).toBe(shown);
  expect(await say("hint")).toMatch(/^13-paxos\/acceptor\nHint/);
  expect(await say("next", "24")).toMatch(
    /^Build a store {2}100 points, optional chapter\n.*, 30 min \+ several evenings /,
  );
  expect(await say("next")).toMatch(/^Build a store.*route {3}The whole course \(to return: npx distlab next 13\)/s);
  expect(await say("hint")).toMatch(/^24-build-a-store\/store/);
  expect(await type("next", "99")).toMatchObject({ exitCode: 2, error: expect.stringContaining('no chapter "99"') });
});

test("after a chapter's exercises come the problems that are not begun, its lab and the next chapter", async () => {
  const attempts = ["log-repair", "safe-entries"].map((name) => [
    name,
    { id: `15-raft-log/${name}`, answer: [], isRight: false, isInRound: true, at: day(1) },
  ]);
  const lines = (await learner(raftLog, { practice: Object.fromEntries(attempts) }).say("next")).split("\n");
  expect(lines.slice(0, 5)).toEqual([
    "✓ You have passed the main exercises of chapter 15, “Raft: replicating one log”.",
    "  solve   Who can become the next leader? (npx distlab start, then Problems)",
    "  solve   Which logs can a follower have? (npx distlab start, then Problems)",
    "  build   A store, stages 3 to 6: a replicated log (optional, in chapter 24)",
    "",
  ]);
  expect(lines[6]).toContain("chapter 16");
});

test.each<[string, Results, string[]]>([
  ["a lab at its offered stage", { [store]: [10, 2], ...election }, ["✓", "solve", "build"]],
  ["a lab beyond it", { [store]: [20, 3], ...election }, ["✓", "solve"]],
  ["a finished lab", { [store]: [100, 6], ...raftLog }, ["✓", "solve"]],
  ["only a lab", { "22-logs-and-streams/window-count": [12], "22-logs-and-streams/count-twice": [6] }, ["✓", "build"]],
  ["nothing to offer", { "23-testing/shrink": [10], "23-testing/fool-the-tests": [6] }, []],
  ["one open exercise", { [lamport]: [10] }, []],
])("the end of a chapter with %s", async (_what, results, words) => {
  expect([...new Set((await learner(results).say("next")).match(/^✓|(?<=^ {2})(?:solve|build)/gm))]).toEqual(words);
});

test.each<[string, Results, object, string, string?]>([
  ["no work", {}, {}, "01-why-distribute/availability"],
  ["an exercise that lacks one point", { "13-paxos/acceptor": [1], [lamport]: [9] }, {}, lamport],
  ["beginning a later exercise", { [lamport]: [1], [vector]: [1] }, {}, vector],
  ["a deeper exercise", { "13-paxos/learner": [1] }, reading("13-paxos", 2), "13-paxos/acceptor", "13-paxos/learner"],
  ["reading on since the last check", { [lamport]: [1] }, reading("13-paxos", 2), "13-paxos/acceptor", lamport],
  ["a check since the last reading", { [lamport]: [1] }, reading("13-paxos", 0), lamport],
  ["rereading a solved chapter", { ...raftLog, [lamport]: [1] }, reading("15-raft-log", 9), lamport],
  ["reading in a lab", { [lamport]: [1] }, reading("24-build-a-store", 9), lamport, lamport],
  ["beginning a lab", { [lamport]: [10], [store]: [0, 1] }, {}, store],
  ["a finished lab", { [lamport]: [10], [store]: [100, 6] }, {}, vector, vector],
])("where next and hint go on after %s", async (_what, results, others, next, hint) => {
  const { say } = learner(results, others);
  expect(await say("next")).toContain(`npx distlab check ${next} --watch`);
  if (hint !== undefined) expect((await say("hint")).split("\n")[0]).toBe(hint);
});

test("next --route lists the routes, and next follows the one that is chosen", async () => {
  const { say, type } = learner({ [lamport]: [1] });
  expect(await say("next", "--route")).toMatch(/^▸ +course +The whole course\n.* raft +A short cut to Raft\n/s);
  expect(await say("next", "--route", "raft")).toContain("check 14-raft-election/request-vote ");
  expect(await say("next")).toMatch(/check 14-raft-election\/request-vote .*route {3}A short cut to Raft/s);
  expect((await say("hint")).split("\n")[0]).toBe(lamport);
  expect(await say("next", "--route", "course")).toContain(`check ${lamport} `);
  expect(await type("next", "--route", "weeks")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining('no route "weeks"; this course has course, '),
  });
});

test("next --route replaces a choice that was made by a clock that is ahead", async () => {
  const at = "2999-01-01T00:00:00.000Z";
  const { say } = learner({}, { progress: { route: { id: "tour", at }, tour: { current: "vote", done: [], at } } });
  expect(await say("next", "--route", "raft")).toContain("route   A short cut to Raft");
});

test("on a short cut, its lab follows its last chapter, and the whole course follows the lab", async () => {
  const raft = { progress: { route: { id: "raft", at: day(0) } } };
  expect(await learner(raftLog, raft).say("next")).toContain(`check ${store} `);
  const finished = learner({ ...raftLog, [store]: [100, 6] }, raft);
  expect(await finished.say("next")).toMatch(/check 01-why-distribute\/availability .*route {3}The whole course/s);
  expect((await finished.type("next", "--route", "raft")).error).toContain("you have finished");
});

test("on the tour, next shows the step, and a named chapter until the learner returns", async () => {
  const at = (current: string) => ({ progress: { tour: { current, done: [], at: day(2) } } });
  expect(await learner({}, at("vote")).say("next")).toMatch(
    /^The servers vote {2}step 6 of 8\n {2}go on {3}in the page/,
  );
  const { say } = learner({}, at("break-election"));
  const step = await say("next");
  expect(step).toMatch(/step 7 of 8\n.*check 14-raft-election\/two-leaders /s);
  await say("next", "13");
  expect(await say("next")).toMatch(/13-paxos\/acceptor.*One evening \(to return: npx distlab next --route tour\)/s);
  expect(await say("next", "--route", "tour")).toBe(step);
  expect(await say("hint")).toMatch(/^14-raft-election\/two-leaders/);
});

test("hint takes an answer's file, as check does", async () => {
  const { root, say, type } = learner({});
  expect(await say("hint", join(root, `exercises/${lamport}.ts`), "--all")).toMatch(/^Hint 1 of /);
  expect(await type("hint", "notes.ts")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining("notes.ts is not"),
  });
});

test("at the end of the path come the skipped exercises, and then the deeper ones", async () => {
  const allBut = (...open: string[]): Results =>
    Object.fromEntries(grading.exerciseIds(course).flatMap((id) => (open.includes(id) ? [] : [[id, [100]]])));
  const deeper = "01-why-distribute/scalability-knee";
  expect(await learner(allBut(deeper, vector)).say("next")).toContain(`check ${vector} `);
  expect(await learner(allBut(deeper)).say("next")).toMatch(/ 6 points, going deeper\n.*chapter 01/);
});

test("a skipped chapter of the route comes before the optional ones", async () => {
  const generals = grading.exerciseIds(course).filter((id) => id.startsWith("16-"));
  const results: Results = Object.fromEntries(generals.map((id) => [id, [100]]));
  expect(await learner(results).say("next")).toContain("check 01-why-distribute/availability ");
});
