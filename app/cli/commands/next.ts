/** `distlab next`: the next steps of the main path, which leads through a chapter's text, exercises and problems. */
import type { Command } from "commander";
import { grading } from "distlab";
import type { LabOffer } from "../../course/api-types";
import { isOfferDone, openExercisesOf } from "../../course/current-chapter";
import { labOf, labOffersAfter } from "../../course/suggested-lab-stages";
import { formatChapterDuration, inReadingOrder, isOptionalChapter } from "../../course/reading-order";
import { formatDue, handInOf, isOpen, openWeeksOf } from "../../course/plan/follow-plan";
import { finish } from "../../course/route";
import { prepareAnswers } from "../../work/disk/answers";
import { DiskStore } from "../../work/disk/disk-store";
import { ProgressRecords } from "../../work/progress-records";
import { matchesChapter, refuseUnpublished } from "../chapter-arguments";
import { courseFoldersOf, displayPath, saveFailureReporter } from "../context";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { chapterOfExercise, latestChapter, nextExercise, readStanding } from "./learner-position";
import type { ChapterStanding, Standing } from "./learner-position";

export function define(command: Command, context: Context): void {
  command
    .argument("[chapter]", "go on from this chapter, such as 13; default: from your latest work")
    .action((arg: string | undefined) => showNextSteps(arg, context));
}

const nameOf = ({ id, title }: ChapterStanding): string => `chapter ${id.split("-")[0]}, “${title}”`;

async function findChapter({ chapters }: Standing, arg: string, context: Context): Promise<ChapterStanding> {
  const chapter = chapters.find(({ id }) => matchesChapter(arg, id));
  if (chapter !== undefined) return chapter;
  await refuseUnpublished(context, arg);
  throw new UsageError(`there is no chapter "${arg}"; npx distlab list shows them`);
}

async function showNextSteps(arg: string | undefined, context: Context): Promise<void> {
  const { root, out } = context;
  const standing = await readStanding(context);
  const ids = inReadingOrder(grading.exerciseIds(root));
  const from = arg === undefined ? latestChapter(standing) : await findChapter(standing, arg, context);
  if (from !== undefined && openExercisesOf(from).length === 0) showChapterEnd(from, standing, context);
  const id = nextExercise(standing, ids, from);
  if (id === undefined) {
    out.line(ids.length === 0 ? "There are no exercises." : "Every exercise has all its points. Well done!");
    return;
  }
  const chapter = chapterOfExercise(standing, id);
  // Record the named chapter as chosen, so that a later `next` or `hint`, and the home page, go on from it too.
  if (arg !== undefined && chapter !== undefined) {
    const records = new ProgressRecords(new DiskStore(courseFoldersOf(context)), saveFailureReporter(context));
    await records.changeProgress(chapter.id, { chosenAt: new Date().toISOString() });
  }
  await showExercise(id, standing, context);
}

/** The lab stages that a chapter suggests building, and that the learner has not finished. */
const openOffersOf = ({ id }: ChapterStanding, standing: Standing): readonly LabOffer[] =>
  labOffersAfter(id, standing.chapters).filter((offer) => !isOfferDone(standing.chapters, offer));

const offerLine = (offer: LabOffer): string =>
  `  build   ${offer.title} (optional, in chapter ${labOf(offer).split("-")[0]})`;

/** For a chapter whose main exercises are passed, prints what is left: problems not begun, and suggested lab stages. */
function showChapterEnd(chapter: ChapterStanding, standing: Standing, { out }: Context): void {
  const rounds = (chapter.problems ?? []).filter(({ id }) => !standing.practice.some((attempt) => attempt.id === id));
  const offers = openOffersOf(chapter, standing);
  const isFinish = chapter.id === finish.chapter && standing.plan === undefined;
  if (rounds.length + offers.length === 0 && !isFinish) return;
  out.line(`${out.style("green", "✓")} You have passed the main exercises of ${nameOf(chapter)}.`);
  if (isFinish)
    out.line(`  run     “${finish.title}”, the end of the course (npx distlab start, below those exercises)`);
  for (const { title } of rounds) out.line(`  solve   ${title} (npx distlab start, then Problems)`);
  for (const offer of offers) out.line(offerLine(offer));
  out.line("");
}

/** For an exercise that is left to hand in, a line with its week and deadline. */
function dueLines(id: string, { plan, chapters }: Standing): readonly string[] {
  const week = openWeeksOf(plan?.weeks ?? [], chapters, Date.now()).find((one) =>
    handInOf(one, chapters).some((item) => item.id === id && isOpen(item)),
  );
  if (week === undefined) return [];
  const stage = week.handIn.find((exercise) => exercise.id === id)?.upTo?.stage;
  const facts = [
    `week ${week.number}`,
    ...(stage === undefined ? [] : [`up to stage ${stage}`]),
    ...(week.due === undefined ? [] : [`due ${formatDue(week.due)}`]),
  ];
  return [`  hand in ${facts.join(", ")}`];
}

async function showExercise(id: string, standing: Standing, context: Context): Promise<void> {
  const { root, out } = context;
  const exercise = grading.loadExercise(root, id);
  const record = standing.attempts[id];
  const chapter = chapterOfExercise(standing, id);
  const minutes = chapter?.exercises.find((listed) => listed.id === id)?.minutes;
  const facts = [
    `${record ? `${record.best} of ` : ""}${grading.pointsOf(exercise)} points`,
    ...(minutes === undefined ? [] : [`about ${minutes} min`]),
    ...(chapter?.deeper?.exercises.includes(id) ? ["going deeper"] : []),
    ...(isOptionalChapter(chapter ?? { id }) ? ["optional chapter"] : []),
  ];
  out.line(`${out.style("bold", exercise.title)}  ${facts.join(", ")}`);
  const remarks = await prepareAnswers(courseFoldersOf(context), [id], saveFailureReporter(context));
  for (const remark of remarks) out.line(remark);
  if (chapter !== undefined) {
    const duration =
      chapter.minutes === null ? "" : `, ${formatChapterDuration(chapter.minutes, chapter.lab?.duration)}`;
    out.line(`  read    ${nameOf(chapter)}${duration} (npx distlab start)`);
    for (const offer of openOffersOf(chapter, standing)) if (offer.first) out.line(offerLine(offer));
  }
  for (const line of dueLines(id, standing)) out.line(line);
  out.line(`  edit    ${displayPath(context, `exercises/${id}.ts`)}`);
  out.line(`  check   npx distlab check ${id} --watch`);
  out.line(`  hint    npx distlab hint ${id}`);
}
