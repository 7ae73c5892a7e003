/** The whole name of a submission decides who gets its mark. All learners are invented. */
import { expect, test } from "vitest";
import type { Batch } from "../../../../app/classroom/batch";
import { OwnerFinder } from "../../../../app/classroom/roster/owners";
import { readRoster } from "../../../../app/classroom/roster/people";
import { applyTeacherInputs } from "../../../../app/classroom/roster/teacher-inputs";
import { parsePlatformName } from "../../../../app/classroom/submissions/platforms";
import { countedIn, outcomeOf, type Outcome } from "./generated-classes";

const roster = readRoster(
  Buffer.from(`name,student id,login
Sophie Martin,1001,smartin
Martin Vogel,1002,martin
Eva Horn,54321,ehorn
Nina Roth,54322,nroth
Jörg Martin,54323,j_ehorn
Dana Scott,54324,ds
`),
);
const outcome = (name: string, ...others: string[]): Outcome => outcomeOf(applyTeacherInputs, roster, name, others);

test.each([
  "Lab1_Martin",
  "Eva Horn_54322",
  "hw1_ehorn_nroth",
  "Eva Horn_Nina Roth",
  "Eva Horn_Roth",
  "Horn_nroth",
  "hw1_1001_1002",
  "Eva Horn_nroth",
])("the teacher is asked about %s", (name) => {
  expect(outcome(name)).toEqual({ owners: [], isWarned: true });
});

test.each([
  ["martin", ["Martin Vogel"]],
  ["Lab1_Sophie_Martin", ["Sophie Martin"]],
  ["Lab1_Joerg_Martin", ["Jörg Martin"]],
  ["Martin, Sophie Lab1", ["Sophie Martin"]],
  ["hw1_j_ehorn", ["Jörg Martin"]],
  ["Eva Nina Horn_54321", ["Eva Horn"]],
  ["Sophie_Martin", ["Sophie Martin"]],
  ["Martin Vogel_martin", ["Martin Vogel"]],
  ["Eva Horn_1001", ["Eva Horn"]],
  ["hw1_ehorn + hw1_nroth", ["Eva Horn", "Nina Roth"]],
])("%s goes to %s, without a warning", (name, owners) => {
  expect(outcome(name)).toEqual({ owners, isWarned: false });
});

test("a login that most names share is a word for the work", () => {
  expect(outcome("ds_1_ehorn", "ds_1_nroth", "ds_1_smartin", "x")).toEqual({ owners: ["Eva Horn"], isWarned: false });
});

test("a login that is also a surname is certain if the class's names have its form", () => {
  const others = ["week-3-ehorn", "week-3-nroth", "week-3-smartin"];
  expect(outcome("week-3-martin", ...others)).toEqual({ owners: ["Martin Vogel"], isWarned: false });
  expect(outcome("Lab1_Martin", ...others)).toEqual({ owners: [], isWarned: true });
});

test("a separator at the end makes no partner of a learner without a name", () => {
  const partly = readRoster(Buffer.from("name,login\nEva Horn,ehorn\n,x9001\n"));
  expect(outcomeOf(applyTeacherInputs, partly, "ehorn+", []).owners).toEqual(["Eva Horn"]);
});

test("a stranger whose surname is a login is left to the teacher", () => {
  const alone = readRoster(Buffer.from("name,login\nMartin Vogel,martin\n"));
  expect(outcomeOf(applyTeacherInputs, alone, "Lab1_Paula_Martin", [])).toEqual({ owners: [], isWarned: true });
  expect(countedIn(applyTeacherInputs, alone, ["martin", "Lab1_Paula_Martin"])).toEqual({ "Martin Vogel": "martin" });
});

test("a learner who handed in nothing is shown with the files that name them", () => {
  const results = ["martin", "ehorn"].map((learner) => ({ learner, exercises: [], problems: [] }));
  const answers = new Map([["ehorn", [{ id: "a", name: "with Nina Roth.ts" }]]]);
  const batch = { sandbox: { level: "none" }, results, remarks: [], ungraded: [], answers } as unknown as Batch;
  expect(applyTeacherInputs(batch, { roster, marks: [] }).remarks).toEqual([
    "Handed in nothing: Sophie Martin (but see martin), Nina Roth (but see ehorn/with Nina Roth.ts), " +
      "Jörg Martin (but see martin), Dana Scott",
  ]);
});

test.each([
  ["hw1_54321_54322_a.ts", "hw1_54321_54322"],
  ["horneva_54321_54322_a.ts", "horneva_54321"],
])("a partner's number is not taken for Canvas's number of a file: %s", (file, learner) => {
  const { isLearner } = new OwnerFinder(roster.people);
  expect(parsePlatformName(file, isLearner)?.learner).toBe(learner);
});
