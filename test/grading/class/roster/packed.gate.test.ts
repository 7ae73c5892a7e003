/** A class in an archive has the same submissions as in a folder. All learners are invented. */
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { layoutHintsOf } from "../../../../app/classroom/roster/layout-hints";
import { readRoster } from "../../../../app/classroom/roster/people";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { handedIn, id, notebookOf, right, root, zipOf } from "../submissions/class";
import { classes } from "./generated-classes";

const filesAt = (paths: readonly string[]) =>
  Object.fromEntries(paths.map((path) => [path, path.endsWith(".ipynb") ? notebookOf(right) : right]));
const packed = (name: string, paths: readonly string[]): string =>
  join(handedIn({ [name]: zipOf(filesAt(paths)) }), name);

async function learnersAt(path: string, csv?: string): Promise<readonly string[]> {
  const hints = csv === undefined ? {} : layoutHintsOf(readRoster(Buffer.from(csv)).people, [id]);
  const { submissions } = await readSubmissions([path], { root, ids: [id], ...hints });
  return submissions.filter(({ answers }) => answers.length > 0).map(({ learner }) => learner);
}

test.each([
  ["%.ipynb", []],
  ["all/%.ipynb", ["marks.xlsx"]],
  ["%/find-disagreement.ts", ["find-disagreement.ts"]],
  ["all/%/find-disagreement.ts", ["marks.xlsx"]],
])("generated classes of %s beside %j", async (layout, beside) => {
  const property = fc.property(classes(false), async ({ csv, name, others }) => {
    const paths = [...[name, ...others].map((learner) => layout.replace("%", learner)), ...beside];
    // A surname beside an unknown word matches nobody, so nothing shows that these names are learners'.
    fc.pre(!name.startsWith("CS451"));
    const unpacked = await learnersAt(handedIn(filesAt(paths)), csv);
    expect(unpacked).toHaveLength(3);
    expect(await learnersAt(packed("monday.zip", paths), csv)).toEqual(unpacked);
  });
  await fc.assert(property, { seed: 1, numRuns: 6, endOnFailure: true });
});

test.each(["", "submissions/"])("submissions.zip needs no class list (%j)", async (folder) => {
  expect(await learnersAt(packed("submissions.zip", [`${folder}ada.ipynb`, `${folder}bob.ipynb`]))).toEqual([
    "ada",
    "bob",
  ]);
});

test.each(["Eva Horn", "week-3-ehorn", "hw1_EvaHorn"])("%s.zip is not split among classmates", async (name) => {
  const csv = "name,login\nEva Horn,ehorn\nAlice Roth,aroth\nBob Beck,bbeck";
  expect(await learnersAt(packed(`${name}.zip`, ["src/alice.ipynb", "src/bob.ipynb"]), csv)).toEqual([name]);
});

const classList = "name,login\nEva Winter,ew\nAlice Roth,aroth\nBob Beck,bbeck";

test.each([
  ["Winter 2026.zip", ""],
  ["hw1-winter-2026.zip", ""],
  ["hw1.zip", "Winter 2026/"],
])("the class in %s/%s is not Eva Winter's work", async (name, folder) => {
  const path = packed(name, [`${folder}Alice Roth.ipynb`, `${folder}Bob Beck.ipynb`]);
  expect(await learnersAt(path, classList)).toEqual(["Alice Roth", "Bob Beck"]);
});

test.each([
  ["Zoe Gone", "src/"],
  ["Eva Winter 2026", ""],
])("alice and bob in %s.zip/%s are not classmates", async (name, folder) => {
  const path = packed(`${name}.zip`, [`${folder}alice.ipynb`, `${folder}bob.ipynb`, "work.ipynb"]);
  expect(await learnersAt(path, classList)).toEqual([name]);
});

test("an archive that the teacher has given to a learner stays whole, whatever its name", async () => {
  const course = { root, ids: [id], isAssigned: (name: string) => name === "Abgaben" };
  const { submissions } = await readSubmissions([packed("Abgaben.zip", ["one.ipynb", "two.ipynb"])], course);
  expect(submissions.map(({ learner }) => learner)).toEqual(["Abgaben"]);
});
