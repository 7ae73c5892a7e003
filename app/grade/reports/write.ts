/** Writes all reports of `distlab grade` into the output folder. */
import { mkdir, readdir, rm, rmdir } from "node:fs/promises";
import { join } from "node:path";
import type { SubmissionResult } from "../../../lib/grade/result";
import { writeAtomically } from "../../work/disk/files";
import { fileNames } from "../batch";
import type { Batch } from "../batch";
import { addLearners } from "../roster/manual-marks";
import { foldedName } from "../submissions/names";
import { feedbackHtml, feedbackMarkdown } from "./feedback";
import { classroom50Report, classroomRun, gradescopeReport, junitReport, withoutPictures } from "./formats";
import { scoresFiles } from "./scores";
import { oncePerGroup, similarAnswers, similarHtml } from "./similar";
import { classSummary } from "./summary";
import { summaryHtml, summaryMarkdown } from "./summary-pages";

const formatJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

/** The function that renders each report in a learner's folder, by file name. */
const learnerReports: Readonly<
  Record<string, (result: SubmissionResult, run: ReturnType<typeof classroomRun>) => string>
> = {
  "gradescope.json": (result) => formatJson(gradescopeReport(result)),
  "classroom50.json": (result, run) => formatJson(classroom50Report(result, run)),
  "feedback.md": (result) => feedbackMarkdown(result),
  "feedback.html": (result) => feedbackHtml(result),
};

export interface ReportOptions {
  /** The teaching assistants who share the manual marking. Default: those with a `by-hand-NAME.csv` in the folder. */
  readonly assistants?: readonly string[];
  /** The CSV separator of the teacher's spreadsheet program. Default: a comma. */
  readonly separator?: string;
}

export async function writeScores(
  out: string,
  { results, ungraded }: Pick<Batch, "results" | "ungraded">,
  separator: string,
): Promise<void> {
  const scores = scoresFiles(results, ungraded, separator);
  await mkdir(out, { recursive: true });
  await writeAtomically(join(out, "scores.csv"), scores.forPrograms);
  await writeAtomically(join(out, "scores-spreadsheet.csv"), scores.forSpreadsheets);
}

/**
 * Writes the class's reports: results.json, scores.csv, scores-spreadsheet.csv, by-hand.csv, junit.xml, summary.json,
 * .md and .html, and similar.html. Each learner gets a folder with gradescope.json, classroom50.json, feedback.md and
 * feedback.html.
 */
export async function writeReports(
  out: string,
  { results, knownMistakes, remarks, sandbox, ungraded, answers, stubOf }: Batch,
  environment: Readonly<Record<string, string | undefined>>,
  now: Date,
  { assistants = [], separator = "," }: ReportOptions = {},
): Promise<void> {
  const pairs = similarAnswers(oncePerGroup(answers), stubOf);
  const similarityRemarks =
    pairs.length === 0 ? [] : ["Some answers are very similar: similar.html shows them side by side"];
  const summary = classSummary(results, knownMistakes, [...remarks, ...similarityRemarks], ungraded);
  const sandboxInfo = { level: sandbox.level, description: sandbox.description };
  const submissions = results.map(withoutPictures);
  const incomplete = ungraded.length === 0 ? {} : { ungraded };
  await writeScores(out, { results, ungraded }, separator);
  const files: [string, string][] = [
    ["results.json", formatJson({ sandbox: sandboxInfo, submissions, remarks, ...incomplete })],
    ["junit.xml", junitReport(results, ungraded)],
    ["summary.json", formatJson(summary)],
    ["summary.md", summaryMarkdown(summary)],
    ["summary.html", summaryHtml(summary)],
    ["similar.html", similarHtml(pairs)],
  ];
  const run = classroomRun(environment, now);
  const folderNameOf = fileNames(results.map(({ learner }) => learner));
  for (const result of results) {
    const folder = join("learners", folderNameOf(result.learner));
    await mkdir(join(out, folder), { recursive: true });
    for (const [name, render] of Object.entries(learnerReports)) files.push([join(folder, name), render(result, run)]);
  }
  for (const [name, text] of files) await writeAtomically(join(out, name), text);
  const isWholeClass = ungraded.length === 0 && results.some(({ name }) => name !== undefined);
  if (isWholeClass)
    await removeStaleReports(
      join(out, "learners"),
      results.map(({ learner }) => folderNameOf(learner)),
    );
  // Learners without manual marks get a row in the teacher's marking sheet, by-hand.csv.
  const unmarkedLearners = results.flatMap(({ learner, byHand }) => (byHand ? [] : [learner]));
  await addLearners(out, [...unmarkedLearners, ...ungraded], { assistants, separator });
}

/**
 * Removes outdated reports. A learner's folder changes its name when a late answer arrives or a correction assigns one,
 * and the earlier feedback must not be sent by mistake. The teacher's own files stay.
 */
async function removeStaleReports(learnersFolder: string, currentFolders: readonly string[]): Promise<void> {
  const currentNames = new Set(currentFolders.map(foldedName));
  for (const entry of await readdir(learnersFolder, { withFileTypes: true })) {
    if (!entry.isDirectory() || currentNames.has(foldedName(entry.name))) continue;
    const folder = join(learnersFolder, entry.name);
    for (const name of Object.keys(learnerReports)) await rm(join(folder, name), { force: true });
    if ((await readdir(folder)).length === 0) await rmdir(folder);
  }
}
