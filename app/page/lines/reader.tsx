/** "Read the protocol": a protocol's file in a dialog. Opened from a player, it says how often each line ran. */
import library from "built:protocol-files";
import { render, type JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import type { CodeFile, RunLines } from "../../../lib/lines/model";
import { filesUsedBy } from "../../../lib/lines/names";
import { momentsOf } from "../../../lib/lines/reading";
import { CodeFileView, moveAmongLines, outcomesOf, type Reading } from "./code";
import type { ChosenLine } from "./panel";

const all = Object.values(library);

interface Wanted {
  readonly first: CodeFile | undefined;
  /** The group of files that is listed first, with its title. */
  readonly near?: readonly [title: string, files: readonly CodeFile[]];
  readonly lines?: RunLines;
  readonly onLine?: (chosen: ChosenLine) => void;
}

/** A file's coverage in a run. */
function inRun(file: CodeFile, lines: RunLines | undefined): Pick<Reading, "outcomes" | "timesOf"> {
  const number = lines?.files.indexOf(file) ?? -1;
  if (!lines || number < 0) return {};
  const hits = lines.steps.flatMap((step) => step.hits);
  return { outcomes: outcomesOf(hits, number), timesOf: (line) => momentsOf(lines, number, line).length };
}

function onKeyDown(event: KeyboardEvent): void {
  moveAmongLines(event);
  // Do not trigger the shortcuts of the chapter behind the dialog.
  event.stopPropagation();
}

function Reader({ first, lines, onLine, onClose, ...wanted }: Wanted & { onClose: () => void }): JSX.Element {
  const [title, near] = wanted.near ?? ["In this run", lines?.files ?? []];
  const offered = [...near, ...all.filter((one) => !near.includes(one))];
  const [file, setFile] = useState(first ?? offered[0]!);
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);
  const counted = useMemo(() => inRun(file, lines), [file]);
  const choose = (line: number): void => {
    dialog.current!.close();
    onLine?.({ file, line });
  };
  const options = (files: readonly CodeFile[]): JSX.Element[] =>
    files.map((one) => (
      <option key={offered.indexOf(one)} value={offered.indexOf(one)}>
        {one.name}
      </option>
    ));
  return (
    <dialog
      ref={dialog}
      class="code-reader"
      aria-label="Read the protocol"
      onClose={onClose}
      onKeyDown={onKeyDown}
      onClick={(event) => event.target === dialog.current && dialog.current!.close()}
    >
      <div class="code-head">
        <select
          aria-label="File"
          value={offered.indexOf(file)}
          onChange={({ currentTarget: { value } }) => setFile(offered[Number(value)]!)}
        >
          {near.length > 0 ? <optgroup label={title}>{options(near)}</optgroup> : null}
          <optgroup label="The course's protocols">{options(offered.slice(near.length))}</optgroup>
        </select>
        <button type="button" class="small" onClick={() => dialog.current!.close()}>
          Close
        </button>
        {counted.timesOf ? (
          <p class="soft">
            Beside each line is the number of steps in which it ran{lines!.part ? " in this part of the run" : ""}.
            Choose a line to mark these steps in the diagram.
          </p>
        ) : null}
      </div>
      <div
        key={offered.indexOf(file)}
        class="code-lines"
        tabIndex={0}
        role="group"
        aria-label={file.name}
        translate={false}
      >
        <CodeFileView file={file} {...counted} onLine={choose} />
      </div>
    </dialog>
  );
}

export function readProtocol(wanted: Wanted): void {
  const place = document.body.appendChild(document.createElement("div"));
  const onClose = (): void => {
    render(null, place);
    place.remove();
  };
  render(<Reader {...wanted} onClose={onClose} />, place);
}

/** @param name as `distlab read` takes it */
export function readNamed(name: string): void {
  readProtocol({ first: all.find((file) => file.name === `${name}.ts`) });
}

/** Offers first the files that a chapter's code uses, and opens the first. */
export function readOfChapter(code: string): void {
  const used = filesUsedBy(code, all);
  readProtocol({ first: used[0], near: ["In this chapter", used] });
}
