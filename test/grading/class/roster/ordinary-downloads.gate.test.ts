/** Ordinary downloads of 100 invented learners, some of them namesakes, are read and matched without any question. */
import { expect, test } from "vitest";
import { withSubmissionDetails, type Batch } from "../../../../app/classroom/batch";
import { layoutHintsOf } from "../../../../app/classroom/roster/layout-hints";
import { readRoster } from "../../../../app/classroom/roster/people";
import { applyTeacherInputs } from "../../../../app/classroom/roster/teacher-inputs";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { handedIn, id, root, stub, zipOf } from "../submissions/class";

const firstNames = ["Martin", "Kim", "Sophie", "Jörg", "Mary Ann", "Wei", "Omar", "Thomas", "Priya", "José"];
const lastNames = ["Martin", "Lee", "Kim", "Müller", "O'Neil", "van Dijk", "Silva-Costa", "Li", "Thomas", "Okafor"];
const plain = (text: string): string =>
  text
    .normalize("NFD")
    .toLowerCase()
    .replaceAll(/[^a-z]/g, "");

const learners = Array.from({ length: 100 }, (_, index) => {
  // The last learner is a namesake of the first.
  const [first, last] = [firstNames[(index % 99) % 10]!, lastNames[Math.floor((index % 99) / 10)]!];
  // Some logins are another learner's surname.
  const login = index < 8 ? plain(first) : `${plain(first)[0]}${plain(last)}${index}`;
  return { first, last, login, name: `${first} ${last}`, number: 40_100 + index, platformId: 7300 + index };
});
type Learner = (typeof learners)[number];

const file = "find-disagreement.ts";
/** Every tenth learner has not begun, so that nothing else in their submission may be taken for unread work. */
const answerOf = ({ number }: Learner): string => (number % 10 === 3 ? stub : `export const by = ${number};`);
const csv = (heading: string, rowOf: (learner: Learner) => string): string =>
  [heading, ...learners.map(rowOf)].join("\n");
const filesOf = (entriesOf: (learner: Learner) => Record<string, string>): Record<string, string> =>
  Object.assign({}, ...learners.map(entriesOf));
const classList = csv("name,student id,email", (one) => `${one.name},${one.number},${one.login}@example.org`);

const downloads: Record<string, readonly [roster: string, files: Record<string, string>]> = {
  Canvas: [
    csv(
      "Student,ID,SIS User ID,SIS Login ID,Section,Homework (9)\n    Points Possible,,,,,10",
      (one) => `"${one.last}, ${one.first}",${one.platformId},${one.number},${one.login},A,`,
    ),
    filesOf((one) => ({ [`${plain(one.last + one.first)}_${one.platformId}_9${one.number}_${file}`]: answerOf(one) })),
  ],
  Moodle: [
    csv(
      "Identifier,Full name,Email address,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)",
      (one) => `Participant ${one.platformId},${one.name},${one.login}@example.org,,10,Yes,-,-`,
    ),
    filesOf((one) => ({ [`${one.name}_${one.platformId}_assignsubmission_file/${file}`]: answerOf(one) })),
  ],
  Blackboard: [
    classList,
    filesOf((one) => {
      const attempt = `Homework 3_${one.login}_attempt_2026-03-01-17-${10 + (one.number % 50)}-12`;
      return { [`${attempt}.txt`]: "receipt", [`${attempt}_${file}`]: answerOf(one) };
    }),
  ],
  Gradescope: [
    classList,
    {
      ...filesOf((one) => ({ [`submission_${one.platformId}/${file}`]: answerOf(one) })),
      "submission_metadata.yml": learners
        .map(
          (one) => `submission_${one.platformId}:\n  :submitters:\n  - :name: ${one.name}\n    :sid: '${one.number}'\n`,
        )
        .join(""),
    },
  ],
  "cloned repositories": [
    classList,
    filesOf((one) => ({
      [`ds-week-3-${one.login}/exercises/${id}.ts`]: answerOf(one),
      [`ds-week-3-${one.login}/README.md`]: "# Week 3",
      [`ds-week-3-${one.login}/package.json`]: "{}",
      [`ds-week-3-${one.login}/.git/HEAD`]: "ref: refs/heads/main",
    })),
  ],
};

test.each(Object.entries(downloads))("%s", async (platform, [list, files]) => {
  const roster = readRoster(Buffer.from(list));
  const folder = handedIn(platform === "cloned repositories" ? files : { "download.zip": zipOf(files) });
  const read = await readSubmissions([folder], {
    root,
    ids: [id],
    exercises: [id],
    ...layoutHintsOf(roster.people, [id]),
  });
  const results = read.submissions.map((one) => {
    // The score says whose answer it is.
    const score = Number(/by = (\d+)/.exec(String(one.answers[0]?.source))?.[1] ?? 0);
    return withSubmissionDetails({ learner: one.learner, score, exercises: [{ id }], problems: [] } as never, one);
  });
  const batch = { results, remarks: read.remarks, ungraded: [], answers: new Map(), sandbox: { level: "none" } };
  const matched = applyTeacherInputs(batch as unknown as Batch, { roster, marks: [] });
  expect(matched.results.filter(({ doubts }) => doubts)).toEqual([]);
  expect(matched.remarks.filter((remark) => !remark.startsWith("Ignored system"))).toEqual([]);
  expect(matched.results.toSorted((a, b) => a.rosterLine! - b.rosterLine!).map(({ score }) => score)).toEqual(
    learners.map((one) => (answerOf(one) === stub ? 0 : one.number)),
  );
});
