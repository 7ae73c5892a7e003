/** Writes the files to upload to the learning platform: `gradebook.csv` and `feedback.zip`. */
import { lstat, readdir, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import type { SubmissionResult } from "../../../lib/grade/result";
import { errorCode, writeAtomically } from "../../work/disk/files";
import { fileNames } from "../batch";
import type { Batch } from "../batch";
import { feedbackHtml } from "../reports/feedback";
import { someOf } from "../submissions/answers";
import { archiveSource } from "../submissions/archive";
import { fileKind } from "../submissions/names";
import { platformName } from "../submissions/platforms";
import { zipOf } from "../zip";
import { gradebookOf } from "./gradebook";
import type { Matched } from "./matching";
import type { Roster } from "./people";
import { plainWord } from "./table";

const gradebookFile = "gradebook.csv";

export interface Upload {
  /** The paths of the graded submissions. */
  readonly paths: readonly string[];
  readonly roster?: Roster;
  /** The assignment's name in the gradebook. */
  readonly assignment?: string;
}

/** Writes the files, and returns notes for the teacher to read before uploading. */
export async function writeForUpload(
  out: string,
  batch: Batch & Partial<Pick<Matched, "personOf" | "groupWork">>,
  upload: Upload,
): Promise<readonly string[]> {
  const { results, personOf, groupWork } = batch;
  const works = results.map((result) => ({ ...result, learner: groupWork?.get(result.learner) ?? result.learner }));
  const nameOf = uploadNames(works, (await Promise.all(upload.paths.map(namesAt))).flat());
  // Canvas and Moodle give a file that is named for a group to all its members. Older versions of Moodle name one
  // member behind the group (`Team 3-Ada Lovelace_12345`), and want a file for each.
  const names = (learner: string): string => {
    const work = groupWork?.get(learner);
    const { participant, name, group = "" } = personOf?.get(learner) ?? {};
    if (work === undefined || participant === undefined) return nameOf(work ?? learner);
    const isOfGroup = plainWord(work.replace(/_\d+(?: \(\d+\))?$/, "")) === plainWord(group);
    if (isOfGroup && nameOf(work).includes("_assignsubmission_")) return nameOf(work);
    return `${(name || "Participant").replaceAll(/[_/]/g, " ")}_${participant}_assignsubmission_file_feedback.html`;
  };
  // A learner whose submission was unreadable gets feedback too.
  const answered = results.filter(
    ({ exercises, problems }) => problems.length > 0 || exercises.some(({ missing }) => !missing),
  );
  const files = answered.map((result) => ({ name: names(result.learner), bytes: feedbackHtml(result) }));
  const different = files.filter(({ name }, index) => files.findIndex((file) => file.name === name) === index);
  await writeAtomically(join(out, "feedback.zip"), zipOf(different));
  return [...unassigned(answered, names), ...(await writeGradebook(out, results, upload))];
}

/** Warns about feedback that Canvas cannot assign: it accepts feedback only on uploaded files. */
function unassigned(results: readonly SubmissionResult[], names: (learner: string) => string): readonly string[] {
  const isOfCanvas = ({ learner }: SubmissionResult): boolean => canvasFile.test(names(learner));
  if (!results.some(isOfCanvas)) return [];
  const left = results.filter((result) => !isOfCanvas(result)).map(({ name, learner }) => name || learner);
  if (left.length === 0) return [];
  const why = "because it belongs to no uploaded file. Attach it in SpeedGrader";
  return [`Canvas cannot assign the feedback for ${someOf(left)}, ${why}`];
}

/** Writes gradebook.csv for the platform that exported the roster. */
async function writeGradebook(
  out: string,
  results: readonly SubmissionResult[],
  upload: Upload,
): Promise<readonly string[]> {
  if (upload.roster === undefined) return await withoutGradebook(out, "Without --roster");
  const byLine = new Map(
    results.flatMap((result) => (result.rosterLine === undefined ? [] : [[result.rosterLine, result]])),
  );
  const gradebook = gradebookOf(upload.roster, byLine, upload.assignment);
  if (gradebook === undefined) {
    const why = "--roster is no gradebook from Canvas or Moodle, so";
    const earlier = await withoutGradebook(out, why);
    const isWanted = earlier.length === 0 && upload.assignment !== undefined;
    return isWanted ? [`${why} --assignment has no effect`] : earlier;
  }
  await writeAtomically(join(out, gradebookFile), gradebook.text);
  return [`${gradebookFile} is for ${gradebook.platform}: ${gradebook.remark}`];
}

/** Renames an earlier run's gradebook, so that it is not uploaded by mistake. */
async function withoutGradebook(out: string, why: string): Promise<readonly string[]> {
  const earlier = "gradebook-earlier.csv";
  try {
    await rename(join(out, gradebookFile), join(out, earlier));
  } catch (error) {
    if (errorCode(error) === "ENOENT") return [];
    throw error;
  }
  return [`${why} no ${gradebookFile} was written. The earlier one is now called ${earlier}`];
}

/** The file names in a platform's download. The platform matches feedback by these names. */
async function namesAt(path: string): Promise<readonly string[]> {
  try {
    if ((await lstat(path)).isDirectory()) return await readdir(path);
    if (fileKind(path) !== "archive") return [path.split("/").at(-1) ?? ""];
    return (await (await archiveSource(await readFile(path)))("")).map(({ name }) => name);
  } catch {
    // The reports already mention the unreadable path.
    return [];
  }
}

/**
 * Names the feedback files. Canvas takes `lovelaceada_123_458_feedback.html` for feedback on its file 458, and Moodle
 * `Ada Lovelace_12345_assignsubmission_file_feedback.html` for that on the work of participant 12345.
 */
export function uploadNames(
  results: readonly SubmissionResult[],
  given: readonly string[],
): (learner: string) => string {
  const fileOf = fileNames(results.map(({ learner }) => learner));
  // Canvas takes feedback only on the latest of somebody's submissions, whose files have the highest numbers.
  const byNumber = given.toSorted((a, b) => fileNumber(a) - fileNumber(b));
  const byLearner = new Map(
    byNumber.flatMap((name) => (platformName(name) ? [[platformName(name)!.learner, name]] : [])),
  );
  const learners = new Set(results.map(({ learner }) => learner));
  return (learner) => {
    // A second download, `name (2)`, uses the first one's name unless that has a result of its own.
    const first = learner.replace(/ \(\d+\)$/, "");
    const original = byLearner.get(learner) ?? (learners.has(first) ? undefined : byLearner.get(first));
    // Since Moodle 4.1 nothing follows in a folder's name.
    const [moodle] = /^.+_assignsubmission_[a-z]+(?=_|$)/.exec(original ?? "") ?? [];
    const [canvas] = canvasFile.exec(original ?? "") ?? [];
    const beginning = moodle ?? canvas;
    return beginning === undefined ? `${fileOf(learner)}.html` : `${beginning}_feedback.html`;
  };
}

/** The prefix of a Canvas file name: the learner or `anon`, the user id and the file id. */
const canvasFile = /^(?:(?:LATE_)?anon_[A-Za-z0-9]+|.+?_\d{2,})_(\d{2,})(?=_)/;

/** Canvas's file id in a name, or 0. */
const fileNumber = (name: string): number => Number(canvasFile.exec(name)?.[1] ?? 0);
