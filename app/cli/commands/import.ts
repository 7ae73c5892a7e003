/** `distlab import`: imports the learner's work from another copy of the course. */
import { realpathSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Command } from "commander";
import { counted } from "../../../lib/base/text/plural";
import { isSamePath } from "../../course/same-path";
import type { ImportReport } from "../../work/disk/import-work";
import { courseFoldersOf, displayPath } from "../context";
import type { Context } from "../context";
import { UsageError } from "../errors";

const helpFooter = `
Brings over your answers, edited and run chapters, notebooks of your own, written cases,
authors' drafts, predictions and progress, and names the other files that differ from
the course's. FROM is one of these, and is not changed:

  the folder of another copy of the course, of any version
  the folder with your answers
  the file that you saved with "Save as a file" on the course's website

Where both copies have an answer or a chapter of yours, the newer one counts, and the
other is put into .distlab/kept/. Importing again changes nothing.`;

export function define(command: Command, context: Context): void {
  command
    .argument("<from>", "the other copy, or a file of saved work")
    .addHelpText("after", helpFooter)
    .action(async (arg: string) => {
      const sourcePath = resolve(context.cwd, arg);
      const { importLearnerWork } = await import("../../work/disk/import-work");
      if (statSync(sourcePath, { throwIfNoEntry: false })?.isFile() === true && /\.json(?:\.txt)?$/.test(sourcePath)) {
        const { unpackWork } = await import("../../work/disk/unpack-work");
        await unpackWork(sourcePath, async (folder) =>
          printSummary(await importLearnerWork(folder, courseFoldersOf(context)), sourcePath, context),
        );
        return;
      }
      const folder = requireCourseCopy(sourcePath, context);
      printSummary(await importLearnerWork(folder, courseFoldersOf(context)), folder, context);
    });
}

const isCourseCopy = (folder: string): boolean =>
  ["exercises", ".distlab"].some((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory());

/** @throws UsageError if the folder is not another copy of the course */
function requireCourseCopy(folder: string, { learner }: Context): string {
  const info = statSync(folder, { throwIfNoEntry: false });
  if (info === undefined) throw new UsageError(`there is no folder ${folder}`);
  if (!info.isDirectory()) throw new UsageError(`${folder} is a file`, "If it is an archive, unpack it first.");
  const realPath = realpathSync(folder);
  if (isSamePath(folder, learner)) {
    throw new UsageError(`${folder} is this copy of the course`, "Name the folder of the other one.");
  }
  if (isCourseCopy(realPath)) return realPath;
  const suggestion = isCourseCopy(dirname(realPath)) ? ` Did you mean ${dirname(folder)}?` : "";
  throw new UsageError(
    `${folder} is not a copy of the course: it has neither exercises/ nor .distlab/ in it.${suggestion}`,
  );
}

function printSummary(
  { files, chapters, conflicts, recordCounts: importedRecords, unreadable, omitsEvening, leftBehind }: ImportReport,
  folder: string,
  context: Context,
): void {
  const { out, error } = context;
  const answers = files.filter((path) => /^exercises\/[^/]+\/[^/]+\.ts$/.test(path));
  const otherFiles = files.filter((path) => !answers.includes(path));
  const formatList = (noun: string, paths: readonly string[]): string[] =>
    paths.length === 0 ? [] : [counted(paths.length, noun), ...paths.map((path) => `  ${path}`)];
  const lines = [
    ...formatList("answer", answers),
    ...formatList(
      "chapter",
      chapters.map(({ path, edited }) => `${path}${edited === 0 ? "" : `  (${counted(edited, "cell")} edited)`}`),
    ),
    ...formatList("other file", otherFiles),
  ];
  for (const line of lines) out.line(line);
  for (const { path, winner, backupPath } of conflicts) {
    const resolution = winner === "other" ? "the imported one is newer and counts" : "the one here is newer and stays";
    out.line(`${path}: both copies had one; ${resolution}. The other is in ${displayPath(context, backupPath)}`);
  }
  for (const path of unreadable) error.line(`${join(folder, path)} is damaged and was left out`);
  const { ran: cellsRun, predictions, exercises, practice } = importedRecords;
  const records = [
    ...(cellsRun > 0 ? [`${counted(cellsRun, "cell")} run`] : []),
    ...(predictions > 0 ? [counted(predictions, "prediction")] : []),
    ...(practice > 0 ? [counted(practice, "practice answer")] : []),
    ...(exercises > 0 ? [`points of ${counted(exercises, "exercise")}`] : []),
  ];
  if (records.length > 0) out.line(`Progress: ${records.join(", ")}`);
  if (leftBehind.length > 0)
    out.line(`Not imported, and different from this course. Copy what you need from ${folder}:`);
  for (const line of leftBehind) out.line(`  ${line}`);
  if (omitsEvening) out.line('Left out: the progress on "One evening". This file has it only for a browser.');
  else if (lines.length + conflicts.length + records.length + leftBehind.length === 0)
    out.line("Nothing to bring over: nothing was written there.");
}
