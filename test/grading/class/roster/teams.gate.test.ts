/** A team's folder stays whole, and a class's inner folder is split. All learners are invented. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { layoutHintsOf } from "../../../../app/classroom/roster/layout-hints";
import { readRoster } from "../../../../app/classroom/roster/people";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { handedIn, root, zipOf, type Files } from "../submissions/class";
import { innerFolders, sharedExercises as ids } from "./generated-classes";

const [first, second] = ids as [string, string];
const answer = (id: string): string => readFileSync(join(root, `solutions/${id}.ts`), "utf8");
const stub = (id: string): string => readFileSync(join(root, `test/exercises/${id}.ts`), "utf8");
const classList = "name,login\nAda Lovelace,al1\nHorst Meier,hm2\nEva Horn,eh3\nAlice Roth,alice\nBob Beck,bob";

async function read(files: Files, { csv = classList, assigned = "", exercises = ids, paths = [""] } = {}) {
  const hints = layoutHintsOf(readRoster(Buffer.from(csv)).people, exercises);
  const folder = handedIn({ "Eva Horn/availability.ts": answer(first), ...files });
  const course = { root, ids, exercises, ...hints, isAssigned: (name: string) => assigned.split(",").includes(name) };
  const { submissions, remarks } = await readSubmissions(
    paths.map((path) => join(folder, path)),
    course,
  );
  const others = submissions.filter(({ learner }) => learner !== "Eva Horn");
  return {
    answerCounts: Object.fromEntries(others.map(({ learner, answers }) => [learner, answers.length])),
    warnings: remarks.filter((remark) => remark.includes("corrections.csv")),
  };
}

const divided = (one: string, other: string) => ({ [one]: answer(first), [other]: answer(second) });
const within = (folder: string, files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));
const byFirstNames = divided("availability_ada.ts", "vector-clock_horst.ts");
const byFullNames = divided("Ada Lovelace/availability.ts", "Horst Meier/vector-clock.ts");

test.each<[string, Files]>([
  ["files", within("Team 3", byFirstNames)],
  ["folders", within("Team 3", divided("ada/availability.ts", "horst/vector-clock.ts"))],
  ["one full name", within("Team 3", divided("Ada Lovelace/availability.ts", "horst/vector-clock.ts"))],
  ["full names", within("Team 3", byFullNames)],
  ["logins", within("Team 3", divided("availability_al1.ts", "vector-clock_hm2.ts"))],
  ["full names in an archive", { "Team 3.zip": zipOf(within("work", byFullNames)) }],
  ["an archive", { "Team 3.zip": zipOf(within("work", byFirstNames)) }],
  ["an archive with a folder named like a class", { "Team 3.zip": zipOf(within("Abgaben", byFirstNames)) }],
  [
    "folders with stubs",
    within("Team 3", {
      ...divided("ada/availability.ts", "horst/vector-clock.ts"),
      "ada/vector-clock.ts": stub(second),
      "horst/availability.ts": stub(first),
    }),
  ],
])("a team that divides its work into %s is one submission, and the teacher is asked", async (_layout, files) => {
  expect(await read(files)).toEqual({
    answerCounts: { "Team 3": 2 },
    warnings: [expect.stringMatching(/^Team 3 counts as one submission/)],
  });
});

test.each([[ids], [[first]]])("programs that are named like classmates split nothing (%j)", async (exercises) => {
  const helpers = { "alice.ts": "export const a = 1;", "bob.ts": "export const b = 1;" };
  const files = within("xX_raft_Xx", { [`exercises/${first}.ts`]: answer(first), ...helpers });
  expect((await read(files, { exercises })).answerCounts).toEqual({ xX_raft_Xx: 1 });
});

test.each<[string, Files]>([
  ["the same exercise", within("Team 3", { "ada.ts": answer(first), "horst.ts": answer(first) })],
  ["the same exercise in an archive", { "Team 3.zip": zipOf({ "ada.ts": answer(first), "horst.ts": answer(first) }) }],
])("%s leaves a folder whole, until corrections.csv names it or its entries", async (_evidence, files) => {
  const { answerCounts, warnings } = await read(files);
  expect(Object.keys(answerCounts)).toEqual(["Team 3"]);
  expect(warnings).toEqual([expect.stringMatching(/^Team 3 counts as one submission/)]);
  expect((await read(files, { assigned: "ada,horst" })).answerCounts).toEqual({ ada: 1, horst: 1 });
  const corrected = await read(files, { assigned: "Team 3" });
  expect([Object.keys(corrected.answerCounts), corrected.warnings]).toEqual([["Team 3"], []]);
});

test("a folder of teams is split into its teams", async () => {
  const others = divided("availability_eva.ts", "vector-clock_roth.ts");
  const files = { ...within("homework/Team 3", byFirstNames), ...within("homework/Team 4", others) };
  expect((await read(files)).answerCounts).toEqual({ "Team 3": 2, "Team 4": 2 });
});

test("the warning about a split names the teams, and not their members", async () => {
  const files = {
    "in/week3.zip": zipOf({
      ...within("Team 3", byFirstNames),
      ...within("Team 4", divided("availability_eva.ts", "vector-clock_roth.ts")),
    }),
  };
  const { warnings } = await read(files, { paths: ["in"] });
  expect(warnings.filter((warning) => warning.includes("was split"))).toEqual([
    expect.stringContaining("in it: Team 3, Team 4."),
  ]);
});

test("one owner's two answers to an exercise do not split a team", async () => {
  const files = within("Team 3", { ...byFirstNames, "availability_ada_v2.ts": `${answer(first)}\n// Again.` });
  expect((await read(files)).answerCounts).toEqual({ "Team 3": 2 });
});

test("an archive of teams is still split once corrections.csv has the teams", async () => {
  const files = {
    "week3.zip": zipOf({ ...within("Team 3", byFirstNames), "Bob Beck/availability.ts": answer(first) }),
  };
  for (const paths of [["week3.zip"], [""]])
    expect((await read(files, { paths, assigned: "Team 3" })).answerCounts).toEqual({ "Team 3": 2, "Bob Beck": 1 });
});

test("rows in corrections.csv for two entries split a folder", async () => {
  const files = within("Monday", divided("ada/availability.ts", "horst/vector-clock.ts"));
  expect((await read(files, { assigned: "ada" })).answerCounts).toEqual({ Monday: 2 });
  expect((await read(files, { assigned: "ada,horst" })).answerCounts).toEqual({ ada: 1, horst: 1 });
});

test.each<[string, Files]>([
  ["folder", within("submissions", byFirstNames)],
  ["archive", { "submissions.zip": zipOf(byFirstNames) }],
  ["folder of drafts", within("submissions", { "ada.ts": answer(first), "horst.ts": answer(first) })],
])("a team's %s that is named like a class stays whole too", async (_layout, files) => {
  const { answerCounts, warnings } = await read(files);
  expect(Object.keys(answerCounts)).toEqual(["submissions"]);
  expect(warnings).toEqual([expect.stringMatching(/^submissions counts as one submission/)]);
});

test("guessed names split the teacher's own folder and archive", async () => {
  const files = { ...within("Monday", byFirstNames), "Monday.zip": zipOf(byFirstNames) };
  for (const paths of [["Monday"], ["Monday.zip"], ["Monday", "Eva Horn"]])
    expect(Object.values((await read(files, { paths })).answerCounts)).toEqual([1, 1]);
});

test("the only folder in the teacher's is the class if it has most of it, and is not called a team", async () => {
  const most = { ...byFirstNames, "Bob Beck.ts": answer(first) };
  const files = { ...within("one/all", most), ...within("two/Team 3", most), ...within("three/project", byFullNames) };
  expect(Object.values((await read(files, { paths: ["one"] })).answerCounts)).toEqual([1, 1, 1]);
  expect((await read(files, { paths: ["two"] })).answerCounts).toEqual({ "Team 3": 2 });
  expect((await read(files, { paths: ["three"] })).answerCounts).toEqual({ project: 2 });
});

test.each([
  [6, 1],
  [7, 7],
])("an inner folder with %i learners has %i submissions", async (size, count) => {
  const logins = Array.from({ length: size }, (_, index) => `s${10_000 + index}`);
  const files = Object.fromEntries(logins.map((login) => [`Monday/${login}/availability.ts`, answer(first)]));
  const { answerCounts } = await read(files, { csv: [classList, ...logins.map((login) => `,${login}`)].join("\n") });
  expect(Object.keys(answerCounts)).toHaveLength(count);
});

test("generated teams and classes: a folder of a team's size stays whole, with a warning", async () => {
  const property = fc.property(innerFolders(), async ({ csv, folder, files }) => {
    // A number after an exercise's name is taken for a version, not for an id.
    fc.pre(!/_\d+\.ts$/.test(files[0]!.path));
    const texts = Object.fromEntries(files.map(({ path, id }) => [path, answer(id)]));
    const { answerCounts, warnings } = await read(within(folder, texts), { csv });
    expect(Object.keys(answerCounts)).toEqual([folder]);
    expect(warnings).toEqual([expect.stringContaining(folder)]);
  });
  await fc.assert(property, { seed: 1, numRuns: 30, endOnFailure: true });
});
