/** In generated classes, the whole name of a submission decides who gets its mark. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { createPersonFinder, readRoster } from "../../../../app/classroom/roster/people";
import { applyTeacherInputs } from "../../../../app/classroom/roster/teacher-inputs";
import { classes, countedIn, outcomeOf } from "./generated-classes";

const seeded = { seed: 1, numRuns: 200 };

test("in generated classes, a mark goes to its authors, or the teacher is asked", async () => {
  const property = fc.property(classes(true), ({ csv, name, authors, others }) => {
    const { owners, isWarned } = outcomeOf(applyTeacherInputs, readRoster(Buffer.from(csv)), name, others);
    if (!isWarned || owners.length > 0) expect(owners).toEqual(authors);
  });
  await fc.assert(property, seeded);
});

test("in generated classes, no submission replaces a classmate's own", async () => {
  const property = fc.property(classes(true), ({ csv, name, others }) => {
    const list = readRoster(Buffer.from(csv));
    const before = countedIn(applyTeacherInputs, list, others);
    const after = countedIn(applyTeacherInputs, list, [...others, name]);
    const classmates = list.people
      .slice(-others.length)
      .filter((person, index) => before[person.name] === others[index]);
    expect(classmates.map((person) => after[person.name])).not.toContain(name);
  });
  await fc.assert(property, seeded);
});

test("a plain look-up finds a wrong owner in these classes", async () => {
  const wrong = (await fc.sample(classes(true), seeded)).filter(({ csv, name, authors }) => {
    const people = createPersonFinder(readRoster(Buffer.from(csv)).people).find(name);
    return people.length === 1 && !authors.includes(people[0]!.name);
  });
  expect(wrong).not.toEqual([]);
});

test.each([true, false])("a right look-up stays, and is questioned only if names overlap (%s)", async (overlaps) => {
  const property = fc.property(classes(overlaps), ({ csv, name, authors, others }) => {
    const list = readRoster(Buffer.from(csv));
    const people = createPersonFinder(list.people).find(name);
    fc.pre(people.length === 1 && String(people.map((person) => person.name).toSorted()) === String(authors));
    const { owners, isWarned } = outcomeOf(applyTeacherInputs, list, name, others);
    expect(owners).toEqual(isWarned && owners.length === 0 ? [] : authors);
    if (!overlaps) expect(isWarned).toBe(false);
  });
  await fc.assert(property, { ...seeded, numRuns: 100 });
});
