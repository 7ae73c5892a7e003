/** A chapter's toolbar: save status, kernel status, run buttons and menu. */
import type { JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { KernelState } from "../../client/kernel";
import type { OpenChapter } from "../../state/chapter/chapter";
import { openSessions, type ExerciseSession } from "../../state/exercises/exercise-session";
import { findCellElement, scrollBelowToolbar } from "../../state/navigation/reading-position";
import { isAllCodeShown, setAllCodeShown } from "../../state/settings/folding";
import { areAllOutcomesShown, setAllOutcomesShown } from "../../state/course/predictions";
import { setPresenting } from "../../state/navigation/presenting";
import { setAutoRerun, isAutoRerunOn } from "../../state/settings/auto-rerun";
import { standaloneChapterId } from "../../state/navigation/address";
import { isChapterOfCourse } from "../../state/course/course";
import { restoreOriginal } from "../../state/chapter/restore";
import type { SaveState } from "../../state/saving/synced-file";
import { formatEstimate } from "../../state/running/run-times";
import { Icon } from "../common/icons";
import { isOnTourIn } from "../../state/course/chosen-route";
import { lazyComponent } from "../common/lazy-component";
import { loadPresenter } from "../presentation/load-presenter";
import { Menu } from "../common/menu";
import { RunOutdatedButton } from "../cell/outdated";
import { guardDoubleClick } from "../common/double-click-guard";
import { useSlowSave } from "../common/use-slow-save";

const kernelLabels: Record<KernelState["kind"], string> = {
  starting: "Starting",
  idle: "Ready",
  busy: "Busy",
  restarting: "Restarting",
  dead: "Stopped",
  unreachable: "No connection",
  failed: "Cannot run code",
};

function KernelStatus({ state }: { state: KernelState }): JSX.Element {
  // Start with the prerendered state, because hydration does not patch differences.
  const [kind, setKind] = useState<KernelState["kind"]>("starting");
  useLayoutEffect(() => setKind(state.kind), [state.kind]);
  const label = kernelLabels[kind];
  return (
    <span class={`kernel-state kernel-${kind}`} data-kernel={kind} title={label}>
      <span class="dot" aria-hidden="true" />
      <span class="kernel-words">{label}</span>
    </span>
  );
}

function scrollToUnsavedAnswer({ cellId }: ExerciseSession): void {
  const bar = findCellElement(cellId)?.querySelector<HTMLElement>(".exercise-bar, .lab-bar");
  if (bar) scrollBelowToolbar(bar);
}

/** The save status. It says "Saved" only if neither the notebook nor any exercise's answer has failed to save. */
function SaveStatus({ state, onSave }: { state: SaveState; onSave: () => void }): JSX.Element {
  const isSlow = useSlowSave(
    [state, ...openSessions.value.map(({ exercise }) => exercise.state.value)].some(({ kind }) => kind === "saving"),
  );
  if (state.kind === "failed") {
    return (
      <button type="button" class="small save-failed" data-save="failed" onClick={onSave} title={state.reason}>
        Not saved. Try again
      </button>
    );
  }
  // "newer" is a save conflict: the answer's file was also changed elsewhere.
  const unsavedSession = openSessions.value.find(({ exercise }) =>
    ["newer", "failed"].includes(exercise.state.value.kind),
  );
  if (unsavedSession !== undefined) {
    return (
      <button
        type="button"
        class="small save-failed"
        data-save="answer"
        onClick={() => scrollToUnsavedAnswer(unsavedSession)}
      >
        Unsaved answer. Show it
      </button>
    );
  }
  return (
    <span class={isSlow ? undefined : "save-state"} data-save={state.kind}>
      {isSlow ? "Saving …" : "Saved"}
    </span>
  );
}

/** The progress of running several cells, with an estimate of the remaining time. */
function RunProgress({ chapter }: { chapter: OpenChapter }): JSX.Element | null {
  const batch = chapter.runner.batch.value;
  if (batch === null) return null;
  const { ids, finishedCount } = batch;
  if (ids.length === 1) return <span class="run-count">running</span>;
  const remainingTime = chapter.runTimes.estimate(ids.slice(finishedCount), ids);
  return (
    <span
      class="run-count"
      role="progressbar"
      aria-label="Cells run"
      aria-valuemin={0}
      aria-valuemax={ids.length}
      aria-valuenow={finishedCount}
    >
      {`running ${Math.min(finishedCount + 1, ids.length)} of ${ids.length}`}
      {remainingTime === null ? "" : `, ${formatEstimate(remainingTime)} left`}
    </span>
  );
}

async function openProtocolReader({ document }: OpenChapter): Promise<void> {
  const { openChapterProtocols } = await import("../../lines/protocol-dialog");
  openChapterProtocols(document.cells.map(({ source }) => source).join("\n"));
}

async function saveAsOneFile(chapter: OpenChapter): Promise<void> {
  const { saveChapter } = await import("../../state/sharing/save-as-html");
  await saveChapter(chapter);
}

function ChapterMenu({ chapter }: { chapter: OpenChapter }): JSX.Element {
  return (
    <Menu
      label="Chapter actions"
      icon="more"
      items={[
        // "Run all", "Interrupt" and "Update … results" are not listed, since they have buttons in the toolbar.
        { label: "Present", act: () => setPresenting(true), prepare: () => void loadPresenter() },
        { label: "Read the protocol", act: () => void openProtocolReader(chapter) },
        { label: "Keys", keys: "H", act: () => (chapter.isShortcutHelpOpen.value = true) },
        { label: "Restart and clear variables", keys: "0 0", act: () => void chapter.restart(), hasSeparator: true },
        { label: "Restart and run all", act: () => void chapter.restartAndRunAll() },
        { label: "Clear all outputs", act: () => chapter.clearOutputs() },
        {
          label: areAllOutcomesShown.value ? "Hide results until I predict" : "Always show results",
          act: () => setAllOutcomesShown(!areAllOutcomesShown.peek()),
          hasSeparator: true,
        },
        {
          label: isAllCodeShown.value ? "Fold supporting code" : "Show all code",
          act: () => setAllCodeShown(!isAllCodeShown.peek()),
        },
        {
          label: isAutoRerunOn.value
            ? "After an edit, rerun only its first result"
            : "After an edit, rerun all dependent cells",
          act: () => setAutoRerun(!isAutoRerunOn.peek()),
        },
        { label: "Save now", keys: "S", act: () => void chapter.saver.saveNow(), hasSeparator: true },
        ...(isChapterOfCourse(chapter)
          ? [{ label: "Restore the chapter", act: () => void restoreOriginal(chapter, "chapter", "") }]
          : []),
        ...(standaloneChapterId === null
          ? [{ label: "Save as one file", act: () => void saveAsOneFile(chapter) }]
          : []),
      ]}
    />
  );
}

/** Shown while the reader follows the guided route "One evening". */
const EveningBadge = lazyComponent(async () => (await import("../pages/evening-tour")).EveningBadge);

export function Toolbar({
  chapter,
  onMenu,
}: {
  chapter: OpenChapter;
  /** Opens the side bar on a narrow screen. */
  onMenu: () => void;
}): JSX.Element {
  const { runner } = chapter;
  const busy = runner.current !== null;
  return (
    <header class="toolbar">
      <button type="button" class="icon-button menu-button" aria-label="Chapters" onClick={onMenu}>
        <Icon name="menu" />
      </button>
      {isOnTourIn(chapter.id) ? <EveningBadge /> : null}
      <span class="grow" />
      <RunProgress chapter={chapter} />
      <SaveStatus state={chapter.saver.state.value} onSave={() => void chapter.saver.saveNow()} />
      <KernelStatus state={chapter.kernel.state.value} />
      {busy ? null : <RunOutdatedButton chapter={chapter} />}
      {busy ? (
        <button
          type="button"
          class="small"
          onClick={guardDoubleClick("toolbar", "stop", () => void runner.interrupt())}
          title="Interrupt (I I)"
        >
          <Icon name="stop" /> Interrupt
        </button>
      ) : (
        <button type="button" class="small" onClick={guardDoubleClick("toolbar", "start", () => void chapter.runAll())}>
          <Icon name="run" /> Run all
        </button>
      )}
      <ChapterMenu chapter={chapter} />
    </header>
  );
}
