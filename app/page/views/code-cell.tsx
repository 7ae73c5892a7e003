/** A code cell: its editor, run status and outputs. */
import { useComputed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Mark } from "../model/errors";
import { checkLine, exerciseOf } from "../../notebook/exercise";
import { otherVersionOf } from "../../notebook/merge";
import type { Cell } from "../../notebook/notebook";
import { foldedLine, onlyAsks, settlementOf } from "../../notebook/prediction";
import { showsOnlyFigures } from "../../notebook/display";
import { spoilerWarning } from "../../notebook/summary";
import { OutputArea, type OutputContext } from "../output/area";
import { duration, type OpenChapter } from "../state/chapter";
import { codeShown } from "../state/folding";
import { gradedExercises } from "../state/grading";
import { presenting } from "../state/presenting";
import type { Run } from "../state/runner";
import { CellFrame } from "./cell-frame";
import { goTo, useCodeEditor } from "./code-editor";
import { ExerciseEditor } from "./exercise";
import { Icon } from "./icons";
import { OtherVersion } from "./other-version";
import { OutdatedNote, useReason } from "./outdated";
import { click } from "./second-click";

function Ticking({ since }: { since: number }): JSX.Element {
  const [now, setNow] = useState(() => performance.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(performance.now()), 100);
    return () => clearInterval(timer);
  }, []);
  return <>running · {duration(Math.max(0, now - since))}</>;
}

function RunNote({ run }: { run: Run | undefined }): JSX.Element | null {
  if (run === undefined) return null;
  switch (run.kind) {
    case "queued":
      return <span class="run-note">waits</span>;
    case "running":
      return (
        <span class="run-note running" aria-hidden="true">
          <Ticking since={run.since} />
        </span>
      );
    case "done":
      if (run.outcome === "ok") return <span class="run-note">ran in {duration(run.milliseconds)}</span>;
      if (run.outcome === "error") return <span class="run-note bad">failed after {duration(run.milliseconds)}</span>;
      return <span class="run-note bad">{run.outcome === "lost" ? "crashed" : "stopped"}</span>;
  }
}

/** What a folded cell does, in one line; a click opens and closes its code. */
function FoldButton({ line, open, onToggle }: { line: string; open: boolean; onToggle: () => void }): JSX.Element {
  return (
    <button type="button" class="fold-line" aria-expanded={open} onClick={onToggle}>
      {line}
    </button>
  );
}

/** The fold's label in presentation mode, where code is folded if it is long or has a drawing below it. */
function lineOnTheWall(cell: Cell): string | null {
  const isLong = cell.source.trim().split("\n").length > 3;
  const draws = cell.outputs.some((output) => "data" in output && "image/svg+xml" in output.data);
  return presenting.value && (isLong || draws) && !onlyAsks(cell) ? "Code" : null;
}

interface BarProperties {
  readonly chapter: OpenChapter;
  readonly cell: Cell;
  readonly run: Run | undefined;
  /** The bar's heading: the language, or the summary line of folded code. */
  readonly children: ComponentChildren;
}

function Bar({ chapter, cell, run, children }: BarProperties): JSX.Element {
  const running = run?.kind === "running";
  const isNumbered = chapter.runner.isNumbered(cell.id);
  const reason = useReason(chapter, cell.id);
  const isOutdated = reason !== null && !running && run?.kind !== "queued";
  return (
    <div class="cell-bar">
      <span class="run-number" aria-hidden="true">
        {running ? "[∗]" : cell.executionCount === null ? "[ ]" : isNumbered ? `[${cell.executionCount}]` : ""}
      </span>
      {children}
      <span class="grow" />
      {isOutdated ? <OutdatedNote chapter={chapter} reason={reason} /> : <RunNote run={run} />}
      {running ? (
        <button type="button" class="small" onClick={click(cell.id, "stop", () => void chapter.runner.interrupt())}>
          <Icon name="stop" /> Interrupt
        </button>
      ) : (
        <button
          type="button"
          class="small"
          onClick={click(cell.id, "start", () => chapter.run(cell.id))}
          title="Run, with what it needs (Ctrl-Enter)"
        >
          <Icon name="run" /> Run
        </button>
      )}
    </div>
  );
}

/** Whether a cell's code is folded, and what stands in its place. */
function useFolding(chapter: OpenChapter, cell: Cell, exercise: string | null) {
  const { id } = cell;
  const { document } = chapter;
  const opened = useComputed(() => document.sourcesShown.value.has(id)).value;
  const isCheck = useComputed(() => exercise !== null && gradedExercises.value.has(exercise)).value;
  // A cell that grows while the teacher types in it stays open.
  const onTheWall = useMemo(() => lineOnTheWall(cell), [presenting.value]);
  const warning = spoilerWarning(cell);
  const line = isCheck ? checkLine(cell) : (warning ?? foldedLine(cell) ?? onTheWall);
  // "Show all code" does not reveal spoilers.
  const isAlwaysOpen = codeShown.value && warning === null;
  const shown = opened || (line !== null && isAlwaysOpen);
  const asks = onlyAsks(cell) && !shown;
  const folded = line !== null && !shown;
  // A mistake in an edit must not move the code to the other side of the output.
  const isFigure = useRef(false);
  isFigure.current ||= showsOnlyFigures(cell);
  const flags = {
    "only-asks": asks,
    "is-folded": folded,
    "is-check": isCheck,
    "is-figure": isFigure.current,
    "is-spoiler": warning !== null,
  };
  return {
    classes: Object.entries(flags)
      .map(([name, isSet]) => (isSet ? ` ${name}` : ""))
      .join(""),
    hidesOutputs: isCheck && folded,
    heading:
      line === null || isAlwaysOpen ? (
        <span class="cell-language">{line ?? "TypeScript"}</span>
      ) : (
        <FoldButton line={line} open={shown} onToggle={() => document.showSource(id, !opened)} />
      ),
  };
}

interface Properties {
  readonly chapter: OpenChapter;
  readonly cell: Cell;
  readonly position: number;
}

export function CodeCell({ chapter, cell, position }: Properties): JSX.Element {
  const { id, executionCount } = cell;
  const place = useRef<HTMLDivElement>(null);
  const run = useComputed(() => chapter.runner.runs.value.get(id)).value;
  const view = useCodeEditor(place, chapter, cell, position);
  const context = useMemo(
    () => ({
      cellId: id,
      folder: chapter.folder,
      executionCount,
      settlement: settlementOf(cell),
      onGo: (mark: Mark) => goTo(view.open(), mark),
      whatIf: (at: number) => chapter.whatIfs.of(id, at),
      onMove: (...moved: Parameters<NonNullable<OutputContext["onMove"]>>) => chapter.redraw.move(id, ...moved),
    }),
    [id, executionCount, chapter, cell.metadata],
  );
  const exercise = chapter.isCourse ? exerciseOf(cell) : null;
  const { heading, classes, hidesOutputs } = useFolding(chapter, cell, exercise);
  const running = run?.kind === "running";
  const isNumbered = executionCount !== null && chapter.runner.isNumbered(id);
  const number = isNumbered ? `, run number ${executionCount}` : "";
  const label = `Code cell ${position + 1}${number}`;
  return (
    <CellFrame chapter={chapter} cell={cell} label={label}>
      <div class={`code-cell${running ? " is-running" : ""}${classes}`}>
        <Bar chapter={chapter} cell={cell} run={run}>
          {heading}
        </Bar>
        <div class="cell-editor" ref={place} />
        {otherVersionOf(cell) === null ? null : <OtherVersion chapter={chapter} cell={cell} />}
        <div class={running && cell.outputs.length > 0 ? "cell-outputs is-stale" : "cell-outputs"}>
          {hidesOutputs ? null : <OutputArea outputs={cell.outputs} context={context} />}
          {cell.outputs.some(({ kind }) => kind === "error") && !running ? (
            <p class="report-line">
              <button type="button" class="link report-link" onClick={() => (chapter.reported.value = { cell: id })}>
                Something wrong here?
              </button>
            </p>
          ) : null}
        </div>
      </div>
      {exercise === null ? null : <ExerciseEditor id={exercise} chapter={chapter} cellId={id} />}
    </CellFrame>
  );
}
