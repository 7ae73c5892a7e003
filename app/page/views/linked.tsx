/** Shows code from a shared link below the cell that it belongs to. */
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { reasonOf } from "../model/errors";
import { linkIn } from "../model/link-address";
import { Bundle, OutputArea, type OutputContext } from "../output/area";
import { hashOf } from "../state/address";
import { forgetCode, route } from "../state/route";
import { duration, type OpenChapter } from "../state/chapter";
import type { LinkedCode } from "../state/linked";
import { Difference } from "./difference";
import { Icon } from "./icons";
import { withClipboard } from "../state/clipboard";

/**
 * Returns the code that the URL carries, and a function that discards it. The code stays until then, or until the
 * reader follows another link with code.
 */
export function useLinkedCode(chapter: OpenChapter): readonly [LinkedCode | null, () => void] {
  const [code, setCode] = useState<LinkedCode | null>(null);
  const currentRoute = route.value;
  useEffect(() => {
    const link = linkIn(hashOf());
    if (link?.kind !== "code") return;
    const open = async (): Promise<LinkedCode> => (await import("../state/linked")).openLinked(chapter.id, link);
    open().then(setCode, (error: unknown) =>
      chapter.notify(`The code in this link cannot be shown: ${reasonOf(error)}.`),
    );
  }, [chapter, currentRoute]);
  useEffect(() => {
    if (code === null) return;
    code.onSend = (run) =>
      withClipboard(async (copy) =>
        (await import("../state/copy-link")).send(chapter, copy, code.chapter, code.course, { ...code.sent, run }),
      );
    return () => code.close();
  }, [chapter, code]);
  const close = (): void => {
    forgetCode(chapter.id);
    setCode(null);
  };
  return [code, close];
}

const formatRunStatus = (code: LinkedCode): string | null => {
  const run = code.runner.runs.value.get(code.id);
  if (run?.kind !== "done") return null;
  return `${run.outcome === "ok" ? "ran in" : "failed after"} ${duration(run.milliseconds)}`;
};

/** A link's code as a diff against the course's, or just its changed lines if the diff no longer applies. */
export function ForeignCode({ code }: { code: LinkedCode }): JSX.Element {
  const cells = code.foreign.length > 0 ? code.foreign : code.linked.cells.slice(-1);
  return (
    <>
      {cells.map(({ original, source }, index) =>
        code.linked.isWhole && original !== "" ? (
          <Difference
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
  only: outputIndex,
}: {
  code: LinkedCode;
  only?: number | undefined;
}): JSX.Element {
  const context = useMemo(
    (): OutputContext => ({
      cellId: code.id,
      folder: "notebooks",
      executionCount: null,
      settlement: null,
      onGo: () => {},
      whatIf: (index) => code.whatIf(index),
      onMove: (index, value) => code.move(index, value),
    }),
    [code],
  );
  const output = code.outputs[outputIndex ?? -1];
  if (output === undefined || !("data" in output)) return <OutputArea outputs={code.outputs} context={context} />;
  return (
    <div class="outputs">
      <div class="output output-display">
        <Bundle data={output.data} context={context} at={outputIndex ?? 0} />
      </div>
    </div>
  );
}

export function LinkedCell({
  chapter,
  code,
  onClose,
}: {
  chapter: OpenChapter;
  code: LinkedCode;
  onClose: () => void;
}): JSX.Element {
  const { linked, runner } = code;
  const running = runner.batch.value !== null;
  const runStatus = formatRunStatus(code);
  const errorMessage = code.fault.value;
  const addToNotebook = (): void => {
    for (const { source, controls } of code.toKeep.toReversed())
      chapter.document.insertCode(code.below, source, controls);
    onClose();
  };
  return (
    <section class="linked-code" aria-label="Code from a link">
      <p>
        <strong>Code from a link.</strong>{" "}
        {linked.isWhole
          ? "It runs only when you press Run below, and cannot read or change your work."
          : "The course has changed this cell since the link was made, so the code no longer fits. The link contains these lines:"}
      </p>
      <ForeignCode code={code} />
      <div class="linked-actions">
        {linked.isWhole ? (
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
