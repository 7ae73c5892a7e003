/**
 * The "Something wrong here?" dialog. It composes a problem report about a cell or an exercise, for the reader to copy
 * into a message. The page itself sends nothing.
 */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fingerprintOf } from "../../../notebook/fingerprint";
import { courseText } from "../../client/course";
import { isSite } from "../../client/site/site";
import { readNotebook, type Notebook } from "../../../notebook/notebook";
import { formatProblemReport, resultText, type ProblemReport } from "../../model/bug-report";
import type { OpenChapter, ReportSubject } from "../../state/chapter/chapter";
import { chapterOf } from "../../state/course/course";
import { addressOf } from "../../state/navigation/route";

/** The `version` of package.json, substituted by the build. */
declare const courseVersion: string;

/** Collects the report's facts, code and results. */
function collectReportDetails(
  chapter: OpenChapter,
  { cell: id, answer }: ReportSubject,
  uneditedChapter: Notebook | null,
): Omit<ProblemReport, "description"> {
  const { source = "", outputs = [], kind = "code" } = chapter.document.cell(id) ?? {};
  const fingerprintSuffix =
    uneditedChapter === null
      ? ""
      : `, chapter text ${fingerprintOf(uneditedChapter.cells.map((cell) => cell.source).join("\n"))}`;
  const isChanged = uneditedChapter !== null && uneditedChapter.cells.find((cell) => cell.id === id)?.source !== source;
  const title = `${kind === "code" ? "Code" : "Text"}${isChanged ? " (changed by me)" : ""}`;
  const address = addressOf(chapter.id, { cell: id });
  return {
    facts: {
      Chapter: `${chapter.id} (${chapterOf(chapter.id)?.title ?? "no title"})`,
      ...(answer === undefined ? { Cell: id } : { Exercise: answer.id }),
      // Give the full URL only for a website: a local one is of no use to the recipient.
      Address: isSite && location.protocol.startsWith("http") ? new URL(address, location.href).href : address,
      Version: `distlab ${courseVersion}${fingerprintSuffix}`,
      "Runs in": isSite ? "the browser" : "Node",
      Browser: navigator.userAgent,
    },
    blocks:
      answer === undefined
        ? { [title]: source, Result: resultText(outputs) }
        : { "My answer": answer.text, "Last check": resultText(outputs.slice(0, 1)) },
  };
}

export function ReportDialog({ chapter, target }: { chapter: OpenChapter; target: ReportSubject }): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const reportTextarea = useRef<HTMLTextAreaElement>(null);
  const [original, setOriginal] = useState<Notebook | null>(null);
  const [description, setDescription] = useState("");
  const [copyStatus, setCopyStatus] = useState("");
  useEffect(() => {
    dialog.current?.showModal();
    // Errors are ignored: a notebook that the reader created has no original.
    courseText(chapter.id).then(
      (text) => setOriginal(readNotebook(text)),
      () => {},
    );
  }, []);
  const text = formatProblemReport({ description, ...collectReportDetails(chapter, target, original) });
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setCopyStatus("Copied. Paste it into a message.");
    } catch {
      reportTextarea.current?.select();
      setCopyStatus("The browser did not allow copying. The text is selected: copy it yourself.");
    }
  };
  return (
    <dialog
      ref={dialog}
      class="key-sheet report"
      aria-labelledby="report-title"
      onClose={() => (chapter.reportSubject.value = null)}
    >
      <div class="key-sheet-inside">
        <h2 id="report-title">Something wrong here?</h2>
        <p class="soft">
          Copy the text below and send it to your teacher, or to whoever hosts this course. This page sends nothing.
        </p>
        <label>
          What did you expect, and what happened?
          <textarea rows={3} value={description} onInput={({ currentTarget }) => setDescription(currentTarget.value)} />
        </label>
        <label>
          The text to send
          <textarea ref={reportTextarea} rows={11} readOnly value={text} />
        </label>
        <div class="outcome-actions">
          <button type="button" class="primary" onClick={() => void copy()}>
            Copy
          </button>
          <span class="grow soft" role="status">
            {copyStatus}
          </span>
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
        </div>
      </div>
    </dialog>
  );
}
