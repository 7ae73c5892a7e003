/** A cell's table of verdicts (✓ or ✗: whether a property held). Clicking a verdict plays its run below the table. */
import type { JSX } from "preact";
import { isObject, type Json } from "../../notebook/json";
import { EagerRenderContext } from "../output/use-near-viewport";
import type { WhatIf } from "../state/running/what-if";
import { PlayerOutput, WhatIfStatus } from "./output";
import { whileWorking } from "../views/common/busy-button";

/** The table cell of a verdict that can be played, and the name of its run in the kernel. */
interface PlayableRun {
  readonly row: number;
  readonly column: number;
  readonly name: string;
}

interface VerdictTableData {
  /** The column headers. A verdict that is shown alone has none. */
  readonly heads: readonly string[];
  /** For each column, whether it holds numbers. */
  readonly numeric: readonly boolean[];
  /** The text of each table cell, row by row. */
  readonly cells: readonly (readonly string[])[];
  readonly caption: string;
  readonly runs: readonly PlayableRun[];
  /** Small print below the table, such as the bounds of a search. */
  readonly notes?: readonly string[];
  /** If given, the table is folded under this label. */
  readonly fold?: string;
}

const isListOf = (list: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(list) && list.every(isItem);
const isString = (value: unknown): boolean => typeof value === "string";

/** Validates the table's data, since notebooks are untrusted. */
function isVerdictTableData(value: unknown): value is VerdictTableData {
  const { heads: headers, numeric, cells, caption, runs, notes = [], fold = "" } = isObject(value) ? value : {};
  return (
    isListOf(headers, isString) &&
    Array.isArray(numeric) &&
    isListOf(cells, (row) => isListOf(row, isString)) &&
    isString(caption) &&
    isListOf(notes, isString) &&
    isString(fold) &&
    isListOf(runs, (run) => isObject(run) && isString(run["name"]))
  );
}

const classBySymbol: { readonly [sign: string]: string } = { "✓": "holds", "✗": "fails" };

interface Properties {
  /** The output's data: a `VerdictTableData` that is not validated yet. */
  readonly value: Json;
  /** The state through which runs are loaded from the kernel and changed. Undefined without a kernel. */
  readonly whatIf: WhatIf | undefined;
  /** The static table, shown without a kernel or if the data is invalid. */
  readonly fallback: JSX.Element;
}

export function VerdictTable({ value, whatIf, fallback }: Properties): JSX.Element {
  if (whatIf === undefined || !isVerdictTableData(value)) return fallback;
  const table = <PlayableTable value={value} whatIf={whatIf} />;
  if (value.fold === undefined) return table;
  return (
    <details class="verdicts-fold">
      <summary>{value.fold}</summary>
      {table}
    </details>
  );
}

/** Small print. The bounds of a check are folded; warnings are not. */
function Note({ text }: { text: string }): JSX.Element {
  const bounds = /^Bounds: (.+)/s.exec(text)?.[1];
  if (bounds === undefined) return <p class="verdicts-note">{text}</p>;
  return (
    <details class="verdicts-note">
      <summary>Which runs were checked</summary>
      {bounds}
    </details>
  );
}

/** The page scrolls to an opened run, so the second half of a double click would land on something else. */
function ignoreSecondClick(): void {
  const onClick = (event: MouseEvent): void => {
    if (event.detail < 2) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", onClick, { capture: true, once: true });
}

function PlayableTable({ value, whatIf }: { value: VerdictTableData; whatIf: WhatIf }): JSX.Element {
  const { heads: headers, numeric, cells, caption, runs, notes = [] } = value;
  // The player closes if its run is no longer in the table.
  const { player, model } = whatIf.activatedPlayer.value ?? {};
  const activeRun = runs.find(({ name }) => name === player);
  const play = ({ name }: PlayableRun): Promise<void> => {
    ignoreSecondClick();
    // The command "answer" scrolls to the player and focuses it.
    return whatIf.activatePlayer(name, { kind: "answer" });
  };
  const isAlone = headers.length === 0;
  const renderText = (text: string, row: number, column: number): JSX.Element | string => {
    const run = runs.find((item) => item.row === row && item.column === column);
    if (!run) return text;
    const place = isAlone ? "" : `${cells[row]![0]}, ${headers[column]}: `;
    return (
      <button
        type="button"
        aria-label={`${place}${text}. Play this run`}
        aria-pressed={run === activeRun}
        onClick={whileWorking(() => play(run))}
      >
        {text}
      </button>
    );
  };
  const renderCell = (text: string, row: number, column: number): JSX.Element => (
    <td key={column} class={numeric[column] ? "number" : classBySymbol[text.charAt(0)]}>
      {renderText(text, row, column)}
    </td>
  );
  const renderLine = (text = ""): JSX.Element => (
    <p class="verdicts-line">
      <span class={classBySymbol[text.charAt(0)]}>{renderText(text, 0, 0)}</span>
      {runs.length > 0 && !activeRun ? <span class="verdicts-invitation">Click it to play the run.</span> : null}
    </p>
  );
  return (
    <div class="verdicts">
      {activeRun ? null : <WhatIfStatus whatIf={whatIf} />}
      {isAlone ? (
        renderLine(cells[0]?.[0])
      ) : (
        <div class="verdicts-frame">
          <table>
            {caption === "" ? null : <caption>{caption}</caption>}
            <thead>
              <tr>
                {headers.map((header, column) => (
                  <th key={column} scope="col" class={numeric[column] ? "number" : undefined}>
                    {header}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {cells.map((texts, row) => (
                <tr key={row}>{texts.map((text, column) => renderCell(text, row, column))}</tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {notes.map((note) => (
        <Note key={note} text={note} />
      ))}
      {activeRun && model ? (
        <EagerRenderContext.Provider value>
          <PlayerOutput
            key={activeRun.name}
            value={model}
            run={{ player: activeRun.name, whatIf, hasSiblings: runs.length > 1 }}
          />
        </EagerRenderContext.Provider>
      ) : runs.length === 0 || isAlone ? null : (
        <p class="verdicts-invitation">Click an underlined verdict to play its run.</p>
      )}
    </div>
  );
}
