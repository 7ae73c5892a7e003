/** Rules for what makes a chapter easy to see and to revise from: figures, a summary, outcomes and links. Each returns the faults. */
import { eveningTour } from "../../../app/course/evening-tour";
import { cellAfterStop, firstCellOfStop } from "../../../app/course/tour-passages";
import { controlMime, figureMime, playerMime, predictMime, runMime } from "../../../app/notebook/display";
import { exerciseOf } from "../../../app/notebook/exercise";
import { statementsOf } from "../../../app/notebook/dependencies/parse-cell";
import type { Cell, Notebook } from "../../../app/notebook/notebook";
import { outline } from "../../../app/notebook/outline";
import { exercisesAnsweredBy, summaryCellsOf } from "../../../app/notebook/summary-section";
import type { FigureLayouts } from "../../../lib/draw/figure/types";
import { layoutFaults, widthOf } from "../../library/draw/figure-faults";

const shownBy = ({ outputs }: Cell, mime: string): readonly unknown[] =>
  outputs.flatMap((output) => ("data" in output && mime in output.data ? [output.data[mime]] : []));
const shows =
  (...mimes: string[]) =>
  (cell: Cell): boolean =>
    mimes.some((mime) => shownBy(cell, mime).length > 0);
const unless = (holds: boolean, fault: string): readonly string[] => (holds ? [] : [fault]);

/** A phone has 356 pixels for a figure. At this width, its smallest letters shrink from 12 to 10 pixels. */
const narrowMax = 427;

export function figureFaults({ cells }: Notebook): readonly string[] {
  return cells.flatMap((cell) =>
    (shownBy(cell, figureMime) as FigureLayouts[])
      .flatMap(({ wide, narrow = wide, caption }) => [
        ...unless(Boolean(caption), "no caption"),
        ...unless(widthOf(narrow) <= narrowMax, `${widthOf(narrow)} pixels wide on a phone; at most ${narrowMax}`),
        ...unless(!wide.includes("This does not happen in this run"), "the moment of a frame never comes"),
        ...new Set([wide, narrow].flatMap(layoutFaults)),
      ])
      .map((fault) => `${cell.id}: ${fault}`),
  );
}

export function summaryFaults({ cells }: Notebook, hasMechanism = true): readonly string[] {
  const summary = summaryCellsOf(cells);
  if (summary.length === 0) return ['no cell begins with "## Summary"'];
  const code = summary.filter(({ id }) => /^summary-(?:code|check)/.test(id));
  const inLessons = cells.filter((cell) => !summary.includes(cell)).filter(shows(figureMime)).length;
  return [
    ...unless(inLessons >= 2, "fewer than two cells outside the summary show a figure"),
    ...unless(summary.some(shows(figureMime)), "the summary has no figure"),
    ...["**Use ", "cost"].flatMap((words) =>
      unless(
        summary.some(({ source }) => source.includes(words)),
        `the summary does not say "${words}"`,
      ),
    ),
    ...unless(
      !hasMechanism || code.some(({ outputs }) => outputs.length > 0),
      "no cell summary-code shows the result of a check",
    ),
    ...summary.filter(shows(controlMime, playerMime, predictMime)).map(({ id }) => `${id} cannot be printed`),
  ];
}

/** A chapter must run without the cells that answer exercises. */
export function answerFaults({ cells }: Notebook): readonly string[] {
  const exercises = cells.map(exerciseOf);
  const chapter = exercises.find(Boolean)?.split("/")[0];
  const declaredIn = new Map<string, string>();
  const imported = new Set<string>();
  return cells
    .filter(({ kind }) => kind === "code")
    .flatMap((cell) => {
      const statements = statementsOf(cell.source);
      const answers = exercisesAnsweredBy(cell);
      for (const [name, { importStatement }] of statements.flatMap(({ declares }) => [...declares])) {
        if (answers.length === 0) declaredIn.delete(name);
        else if (importStatement === null || !imported.has(name)) declaredIn.set(name, cell.id);
        if (answers.length === 0 && importStatement !== null) imported.add(name);
      }
      if (answers.length > 0)
        return answers
          .filter((id) => id.startsWith(`${chapter}/`) && !exercises.includes(id))
          .map((id) => `${cell.id} answers ${id}, which no cell checks`);
      const used = new Set(
        statements.flatMap(({ immediateUses, deferredUses }) => [...immediateUses.keys(), ...deferredUses.keys()]),
      );
      return [...used]
        .filter((name) => declaredIn.has(name))
        .map((name) => `${cell.id} needs ${name} from ${declaredIn.get(name)}`);
    });
}

/** A chapter's first player, and the runs of "One evening", report a change in the author's words. */
export function outcomeFaults(id: string, notebook: Notebook): readonly string[] {
  const cells = notebook.cells.filter((cell) => exerciseOf(cell) === null);
  const indexOf = (cell: string | undefined): number => cells.findIndex((one) => one.id === cell);
  const onRoute = eveningTour.stops.flatMap((stop) => {
    const { chapter, target: place } = stop;
    if (chapter !== id || place === null || !("section" in place)) return [];
    return cells.slice(indexOf(firstCellOfStop(stop, notebook)), indexOf(cellAfterStop(stop, notebook)));
  });
  const statements = cells.flatMap(({ kind, source }) =>
    kind === "code" ? statementsOf(source).map((one) => ({ ...one, text: source.slice(one.from, one.to) })) : [],
  );
  // The option may stand in a helper or in shared options. A narrator reports the change in its own ending.
  const carriers = statements
    .filter(({ text }) => /\boutcome\b|\bplayer\(.*\bnarrator\b/.test(text))
    .flatMap(({ declares }) => [...declares.keys()]);
  const hasOutcome = ({ source }: Cell): boolean =>
    source.split(/\W+/).some((word) => word === "outcome" || carriers.includes(word));
  const wanted = new Set([
    ...cells.filter(shows(playerMime)).slice(0, 1),
    // A service has no such option, since its picture computes its own sentences.
    ...onRoute.filter(shows(playerMime, runMime)).filter(({ source }) => !source.includes("servicePlayer(")),
  ]);
  return [...wanted].filter((cell) => !hasOutcome(cell)).map((cell) => `${cell.id} has no outcome`);
}

/** Links to sections have Jupyter's form, which the page understands too: the heading as it is written, with "-" for spaces. */
export function linkFaults({ cells }: Notebook, notebooks: ReadonlyMap<string, Notebook>): readonly string[] {
  return cells.flatMap(({ id, kind, source }) =>
    [...(kind === "markdown" ? source.matchAll(/\]\(([\w-]+)\.ipynb(?:#([^)]*))?\)/g) : [])].flatMap(
      ([link, name, anchor]) => {
        const target = notebooks.get(name!);
        const anchors = target && outline(target).map(({ text }) => text.replaceAll(" ", "-"));
        const exists = anchors !== undefined && (anchor === undefined || anchors.includes(decodeURIComponent(anchor)));
        return unless(exists, `${id}: ${link.slice(2, -1)} leads nowhere`);
      },
    ),
  );
}

/** Under "Further reading", a chapter may be one of a book. */
export function bareMentions({ cells }: Notebook): readonly string[] {
  return cells
    .filter(({ kind, source }) => kind === "markdown" && !source.includes("## Further reading"))
    .flatMap(({ id, source }) => {
      const text = source.replaceAll(/\[[^\]]*\]\([^)]*\)|<summary>.*?<\/summary>|^(?:\d+ minutes ·|#).*/gm, "…");
      return (text.match(/\bchapters? \d\d\b/gi) ?? []).map((mention) => `${id}: "${mention}" is not a link`);
    });
}
