/** Shows code from a shared link below the cell that it belongs to. */
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { reasonOf } from "../../model/error-lines";
import { parseLinkAddress } from "../../model/link-address";
import { MimeBundleOutput, OutputArea, type OutputContext } from "../../output/output-area";
import { currentHash } from "../../state/navigation/address";
import { removeLinkFromUrl, route } from "../../state/navigation/route";
import { formatRunDuration } from "../../model/run-duration";
import type { OpenChapter } from "../../state/chapter/chapter";
import type { LinkedCode } from "../../state/sharing/linked-cells";
import { DiffView } from "../common/diff-view";
import { Icon } from "../common/icons";
import { withClipboard } from "../../state/sharing/clipboard";

/**
 * Returns the code that the URL carries, and a function that discards it. The code stays until then, or until the
 * reader follows another link with code.
 */
export function useLinkedCode(chapter: OpenChapter): readonly [LinkedCode | null, () => void] {
  const [code, setCode] = useState<LinkedCode | null>(null);
  const currentRoute = route.value;
  useEffect(() => {
    const link = parseLinkAddress(currentHash());
    if (link?.kind !== "code") return;
    const open = async (): Promise<LinkedCode> =>
      (await import("../../state/sharing/linked-cells")).openLinkedCode(chapter.id, link);
    open().then(setCode, (error: unknown) =>
      chapter.notify(`The code in this link cannot be shown: ${reasonOf(error)}.`),
    );
  }, [chapter, currentRoute]);
  useEffect(() => {
    if (code === null) return;
    code.onShare = (run) =>
      withClipboard(async (copy) =>
        (await import("../../state/sharing/copy-link")).shareLink(chapter, copy, code.chapter, code.courseNotebook, {
          ...code.payload,
          run,
        }),
      );
    return () => code.close();
  }, [chapter, code]);
  const close = (): void => {
    removeLinkFromUrl(chapter.id);
    setCode(null);
  };
  return [code, close];
}

const formatRunStatus = (code: LinkedCode): string | null => {
  const run = code.runner.runs.value.get(code.id);
  if (run?.kind !== "done") return null;
  if (run.outcome === "aborted") return "stopped";
  return `${run.outcome === "ok" ? "ran in" : "failed after"} ${formatRunDuration(run.milliseconds)}`;
};

/** A link's code as a diff against the course's, or just its changed lines if the diff no longer applies. */
export function LinkedCodeDiff({ code }: { code: LinkedCode }): JSX.Element {
  const cells = code.changedCells.length > 0 ? code.changedCells : code.link.cells.slice(-1);
  return (
    <>
      {cells.map(({ original, source }, index) =>
        code.link.appliesCleanly && original !== "" ? (
          <DiffView
            key={index}
            before={{ name: "the course", text: original }}
            after={{ name: "the link", text: source }}
          />
        ) : (
          <pre key={index} class="linked-text" tabIndex={0}>
            {source}
          </pre>
        ),
      )}
    </>
  );
}

/**
 * The outputs of a link's code, with working sliders and "What if?" changes to its runs. If `outputIndex` is given,
 * only that output is shown.
 */
export function LinkedOutputs({
  code,
  outputIndex,
}: {
  code: LinkedCode;
  outputIndex?: number | undefined;
}): JSX.Element {
  const context = useMemo(
    (): OutputContext => ({
      cellId: code.id,
      folder: "notebooks",
      executionCount: null,
      // There is no correct answer to show for a prediction question.
      settlement: null,
      onGoToError: () => {},
      whatIf: (index) => code.whatIf(index),
      // Called when a slider or choice changes.
      onMove: (index, value) => code.setControl(index, value),
    }),
    [code],
  );
  const output = code.outputs[outputIndex ?? -1];
  const mark = code.link.cells.some(({ source, original }) => source !== original) ? "is-edited-code" : "";
  if (output === undefined || !("data" in output))
    return (
      <div class={mark}>
        <OutputArea outputs={code.outputs} context={context} />
      </div>
    );
  return (
    <div class={`outputs ${mark}`}>
      <div class="output output-display">
        <MimeBundleOutput data={output.data} context={context} outputIndex={outputIndex ?? 0} />
      </div>
    </div>
  );
}

/** The panel for a link's code: its diff, its outputs, and buttons to run, adopt or discard it. */
export function LinkedCell({
  chapter,
  code,
  onClose,
}: {
  chapter: OpenChapter;
  code: LinkedCode;
  onClose: () => void;
}): JSX.Element {
  const { link, runner } = code;
  const running = runner.batch.value !== null;
  const runStatus = formatRunStatus(code);
  const errorMessage = code.errorMessage.value;
  const addToNotebook = (): void => {
    for (const { source, controls } of code.cellsToCopy.toReversed())
      chapter.document.insertCode(code.anchorCellId, source, controls);
    onClose();
  };
  return (
    <section class="linked-code" aria-label="Code from a link">
      <p>
        <strong>Code from a link.</strong>{" "}
        {link.appliesCleanly
          ? "It runs only when you press Run below, and cannot read or change your work."
          : "The course has changed this cell since the link was made, so the code no longer fits. The link contains these lines:"}
      </p>
      <LinkedCodeDiff code={code} />
      <div class="linked-actions">
        {link.appliesCleanly ? (
          <button type="button" class="small primary" onClick={() => void (running ? runner.interrupt() : code.run())}>
            <Icon name={running ? "stop" : "run"} /> {running ? "Interrupt" : "Run"}
          </button>
        ) : null}
        <button type="button" class="small" onClick={addToNotebook} title="There it runs like your own code">
          Add to my notebook
        </button>
        <button type="button" class="small" onClick={onClose}>
          Discard
        </button>
        <span class="run-note">{runStatus}</span>
      </div>
      {errorMessage === null ? null : <p role="alert">The code did not run: {errorMessage}.</p>}
      {runStatus === null ? null : <LinkedOutputs code={code} />}
    </section>
  );
}
