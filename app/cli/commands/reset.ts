/** `distlab reset`: resets chapters, exercises or predictions, and backs up the learner's version. */
import { existsSync } from "node:fs";
import type { Command } from "commander";
import { answerPath, stubOf } from "../../work/disk/answers";
import { learnersWork } from "../../work/disk/grader";
import { resetChapter } from "../../work/disk/original";
import { DiskStore } from "../../work/disk/disk-store";
import { keepText } from "../../work/kept";
import { placesOf, shownPath, tellUnsaved } from "../context";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { idsFrom, isChapterMeant } from "./exercise-ids";

export function define(command: Command, context: Context): void {
  command
    .argument("[id...]", "an exercise: NN-slug/name; or a chapter, with its text and its exercises: 05")
    .option("--all", "all exercises of the course")
    .option("--predictions", "reset predictions instead: those of the chapters named, or all")
    .addHelpText("after", "\nNothing is lost: your text is backed up in .distlab/kept/.")
    .action((typed: readonly string[], flags: { readonly all?: true; readonly predictions?: true }) =>
      flags.predictions === true ? resetPredictions(typed, context) : reset(typed, flags.all === true, context),
    );
}

async function resetPredictions(typed: readonly string[], context: Context): Promise<void> {
  const { out } = context;
  const chapters = new Set((await idsFrom(context, typed, true)).map((id) => id.split("/")[0]));
  const isMeant = ({ id }: { readonly id: string }): boolean => typed.length === 0 || chapters.has(id.split("/")[0]);
  const { records } = learnersWork(placesOf(context), tellUnsaved(context));
  const forgotten = (await records.predictions()).filter(isMeant);
  if (forgotten.length === 0) return out.line("There are no predictions to reset.");
  const text = `${JSON.stringify(forgotten, null, 2)}\n`;
  const place = await keepText(new DiskStore(placesOf(context)), "predictions/made.json", text);
  const kept = shownPath(context, place);
  await records.forgetPredictions(isMeant);
  const what = forgotten.length === 1 ? "1 prediction is" : `${forgotten.length} predictions are`;
  out.line(`${what} reset; a backup is in ${kept}. Reload the page to answer again.`);
}

async function reset(typed: readonly string[], all: boolean, context: Context): Promise<void> {
  if (typed.length === 0 && !all) throw new UsageError("name an exercise or a chapter to reset, or use --all");
  const ids = await idsFrom(context, typed, all);
  for (const chapter of new Set(ids.map((id) => id.split("/")[0] ?? ""))) {
    if (typed.some((word) => isChapterMeant(word, chapter))) {
      context.out.line(await resetText(context, chapter));
    }
  }
  for (const id of ids) context.out.line(await resetOne(context, id));
}

async function resetText(context: Context, chapter: string): Promise<string> {
  const original = await resetChapter(placesOf(context), `${chapter}.ipynb`, new Date());
  if (original === null) return `${chapter}: there is no original chapter to restore`;
  if (original.kept === null) return `${chapter}: the chapter is unchanged`;
  return `${chapter}: the original chapter is restored; yours is in ${shownPath(context, original.kept)}`;
}

async function resetOne(context: Context, id: string): Promise<string> {
  const places = placesOf(context);
  const { answers } = learnersWork(places);
  if ((await stubOf(places)(id)) === null) return `${id}: there is no original file to restore`;
  if (existsSync(answerPath(places, id)) && (await answers.file(id)).pristine) return `${id}: is unchanged`;
  const { kept } = await answers.reset(id);
  return `${id}: the original file is restored${kept === null ? "" : `; your text is in ${shownPath(context, kept)}`}`;
}
