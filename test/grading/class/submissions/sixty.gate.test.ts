/** The made-up class of sixty, without judging: whose answers are which. `commands/sixty.audit.test.ts` grades it. */
import { mkdtempSync, rmSync } from "node:fs";
import { readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, onTestFinished, test } from "vitest";
import type { Batch } from "../../../../app/classroom/batch";
import { applyTeacherInputs } from "../../../../app/classroom/roster/teacher-inputs";
import type { TeacherInputs } from "../../../../app/classroom/roster/teacher-inputs";
import { readCorrections, unclearItemsOf } from "../../../../app/classroom/roster/owner-corrections";
import { layoutHintsOf } from "../../../../app/classroom/roster/layout-hints";
import { readRoster } from "../../../../app/classroom/roster/people";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { root } from "./class";
import { disagreement, ids, receiver, writeSixty } from "./sixty";
import type { Deserved } from "./sixty";

const all = grading.exerciseIds(root);
const plain = (text: string): string => text.replaceAll(/export |\s|\uFEFF/g, "");
/** Which answer a text is, by what only that one has. */
function qualityOf(id: string, source: Uint8Array): Deserved[0] {
  const text = plain(Buffer.from(source).toString());
  const answers = id === ids[0] ? disagreement : receiver;
  const body = (answer: string): string => plain(answer.slice(answer.indexOf("export function")));
  if (text.includes(body(answers.right))) return "right";
  return text.includes(body(answers.half)) ? "half" : "none";
}

test("everybody in a class of sixty has the answers that they handed in, once the teacher has settled what is unclear", async () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-sixty-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const { submissions, roster: rosterPath, deserved, corrections: settled } = writeSixty(folder);
  expect(deserved.size).toBe(60);
  const roster = readRoster(readFileSync(rosterPath));
  const path = join(folder, "corrections.csv");
  const points = { right: 2, half: 1, none: 0 };

  const grade = async (): Promise<ReturnType<typeof applyTeacherInputs>> => {
    const corrections = await readCorrections(path, all, roster.people);
    const read = await readSubmissions([submissions], {
      root,
      ids: all,
      ...layoutHintsOf(roster.people, all),
      exerciseOf: corrections.exerciseOf,
    });
    expect(read.exercises).toEqual(ids);
    const results = read.submissions.map(({ learner, answers, problems, remarks }) => {
      const exercises = ids.map((id) => {
        const answer = answers.find((one) => one.id === id);
        const score = answer === undefined ? 0 : points[qualityOf(id, answer.source)];
        return { id, score, maxScore: 2, checks: [], problems: [], ...(answer === undefined ? { missing: true } : {}) };
      });
      const score = exercises.reduce((sum, one) => sum + one.score, 0);
      return { learner, exercises, score, maxScore: 4, problems, remarks };
    });
    const unclear = read.submissions.flatMap((one) => one.unclear.map((file) => ({ learner: one.learner, ...file })));
    const answers = new Map(read.submissions.map((one) => [one.learner, one.answers]));
    const batch = { results, answers, unclear, ungraded: [], remarks: [], sandbox: { level: "none" } };
    return applyTeacherInputs(batch as unknown as Batch, { roster, corrections, marks: [] } satisfies TeacherInputs);
  };
  const scoresIn = ({ results }: ReturnType<typeof applyTeacherInputs>) =>
    new Map(
      results.map(({ name, learner, exercises }) => [name ?? `? ${learner}`, exercises.map(({ score }) => score)]),
    );
  const right = new Map([...deserved].map(([name, qualities]) => [name, qualities.map((quality) => points[quality])]));

  const first = await grade();
  const wrong = [...right].filter(([name, scores]) => String(scoresIn(first).get(name)) !== String(scores));
  // Everybody else has their score at once; these are named in corrections.csv.
  expect(wrong.map(([name]) => name)).toEqual([
    "Horst Meier",
    "Ute Schulze",
    "Nina Wolf",
    "Emil Koch",
    "Anna-Lena Lorenz",
    "Jan Becker",
    "Sean O'Neill",
    "Karl v. Stein",
    "Rita Scholz",
    "Igor Maurer",
    "Omar Beck",
    "Yara Baumann",
    "Ali Dietrich",
  ]);
  const listed = unclearItemsOf(first).map(({ found }) => found);
  for (const found of Object.keys(settled)) expect(listed).toContain(found);

  writeFileSync(path, ["found;is", ...Object.entries(settled).map((row) => row.join(";"))].join("\r\n"));
  const second = await grade();
  expect(scoresIn(second)).toEqual(right);
  expect(second.results).toHaveLength(60);
});
