/** `distlab next`: the next steps on the learner's route, through a chapter's text, exercises and problems. */
import type { Command } from "commander";
import { grading } from "distlab";
import type { LabOffer } from "../../course/api-types";
import { eveningTour, type TourStop } from "../../course/evening-tour";
import { isOfferDone, openExercisesOf } from "../../course/place-on-route";
import { labOf, labOffersAfter } from "../../course/suggested-lab-stages";
import { formatChapterDuration, inReadingOrder, isOptionalChapter } from "../../course/reading-order";
import { formatDue, handInOf, isOpen, openWeeksOf } from "../../course/plan/follow-plan";
import { finish, isFinished, routesOf } from "../../course/route";
import { routeTitles } from "../../course/short-cuts";
import { prepareAnswers } from "../../work/disk/answers";
import { DiskStore } from "../../work/disk/disk-store";
import { ProgressRecords } from "../../work/progress-records";
import { matchesChapter, refuseUnpublished } from "../chapter-arguments";
import { courseFoldersOf, displayPath, saveFailureReporter } from "../context";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { alignColumns } from "../terminal";
import {
  chapterOfExercise,
  latestChapter,
  nextExercise,
  openExerciseOfStop,
  placeIn,
  readStanding,
  tourStopOf,
} from "./learner-position";
import type { ChapterStanding, Standing } from "./learner-position";

export function define(command: Command, context: Context): void {
  command
    .argument("[chapter]", "go on from this chapter, such as 13; default: from your place on your route")
    .option("--route [name]", "change your route; without a name, list the routes")
    .action(async (arg: string | undefined, { route }: { readonly route?: string | true }) => {
      if (route === true) return listRoutes(await readStanding(context), context);
      if (route !== undefined) await chooseRoute(route, context);
      await showNextSteps(arg, context);
    });
}

const recordsOf = (context: Context): ProgressRecords =>
  new ProgressRecords(new DiskStore(courseFoldersOf(context)), saveFailureReporter(context));

function listRoutes(standing: Standing, { out }: Context): void {
  const followed = placeIn(standing).route.id;
  const rows = routesOf(standing.chapters).map((route) => [
    route.id === followed ? out.style("cyan", "▸") : " ",
    out.style("bold", route.id),
    `${routeTitles[route.id]}${isFinished(route, standing.progress) ? " (finished)" : ""}`,
  ]);
  for (const line of alignColumns(rows)) out.line(line);
  out.line("\nTo take one, add its name after --route.");
}

async function chooseRoute(name: string, context: Context): Promise<void> {
  const { chapters, progress } = await readStanding(context);
  const routes = routesOf(chapters);
  const route = routes.find(({ id }) => id === name);
  if (route === undefined)
    throw new UsageError(`there is no route "${name}"; this course has ${routes.map(({ id }) => id).join(", ")}`);
  if (isFinished(route, progress)) throw new UsageError(`you have finished “${routeTitles[route.id]}” already`);
  // The newer choice wins a merge, and the stored one may come from a clock that is ahead.
  const storedMs = [progress.route, progress.tour].map((stored) => Date.parse(stored?.at ?? "") || 0);
  const at = new Date(Math.max(Date.now(), Math.max(...storedMs) + 1)).toISOString();
  const leavesTour = route.id !== "tour" && progress.tour?.current;
  await recordsOf(context).mergeProgress({
    route: { id: route.id, at },
    ...(leavesTour && { tour: { ...progress.tour, current: null, at } }),
  });
}

const numberOf = ({ id }: ChapterStanding): string => id.split("-")[0]!;

const nameOf = (chapter: ChapterStanding): string => `chapter ${numberOf(chapter)}, “${chapter.title}”`;

async function findChapter({ chapters }: Standing, arg: string, context: Context): Promise<ChapterStanding> {
  const chapter = chapters.find(({ id }) => matchesChapter(arg, id));
  if (chapter !== undefined) return chapter;
  await refuseUnpublished(context, arg);
  throw new UsageError(`there is no chapter "${arg}"; npx distlab list shows them`);
}

async function showNextSteps(arg: string | undefined, context: Context): Promise<void> {
  const { root, out } = context;
  const standing = await readStanding(context);
  const stop = arg === undefined ? tourStopOf(standing) : undefined;
  if (stop !== undefined) return showTourStop(stop, standing, context);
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
  if (arg !== undefined && chapter !== undefined)
    await recordsOf(context).changeProgress(chapter.id, { chosenAt: new Date().toISOString() });
  await showExercise(id, standing, context);
  out.line(routeLine(standing, chapter));
}

/** Names the learner's route. If the chapter `shown` is off that route, it also says how to return. */
function routeLine(standing: Standing, shown?: ChapterStanding): string {
  const { route, ahead } = placeIn(standing);
  const isAside = shown !== undefined && !ahead.includes(shown);
  const next = ahead.find((chapter) => openExercisesOf(chapter).length > 0);
  const wayBack = route.id === "tour" ? "--route tour" : next && numberOf(next);
  const advice = isAside && wayBack ? `to return: npx distlab next ${wayBack}` : "all routes: npx distlab next --route";
  return `  route   ${routeTitles[route.id]} (${advice})`;
}

/** Only the page ends a step of the tour, so this leads there, unless the step's exercise is left to do. */
async function showTourStop(stop: TourStop, standing: Standing, context: Context): Promise<void> {
  const { out } = context;
  const { stops } = eveningTour;
  out.line(`${out.style("bold", stop.title)}  step ${stops.indexOf(stop) + 1} of ${stops.length}`);
  const id = openExerciseOfStop(standing, stop);
  if (id === undefined) out.line("  go on   in the page (npx distlab start, then Continue)");
  else await showExercise(id, standing, context);
  out.line(routeLine(standing));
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
