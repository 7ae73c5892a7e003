/** A table of verdicts. A click on one plays its run below the table. */
import type { JSX } from "preact";
import { isObject, type Json } from "../../notebook/json";
import { MadeAtOnce } from "../output/use-near";
import type { WhatIf } from "../state/what-if";
import { PlayerOutput, Progress } from "./output";

interface Played {
  readonly row: number;
  readonly column: number;
  readonly name: string;
}

interface Verdicts {
  readonly heads: readonly string[];
  readonly numeric: readonly boolean[];
  readonly cells: readonly (readonly string[])[];
  readonly caption: string;
  readonly runs: readonly Played[];
}

const isListOf = (list: unknown, isOne: (one: unknown) => boolean): boolean => Array.isArray(list) && list.every(isOne);
const isText = (value: unknown): boolean => typeof value === "string";

/** Validates the table's data, since notebooks are untrusted. */
function isVerdicts(value: unknown): value is Verdicts {
  const { heads, numeric, cells, caption, runs } = isObject(value) ? value : {};
  return (
    isListOf(heads, isText) &&
    Array.isArray(numeric) &&
    isListOf(cells, (row) => isListOf(row, isText)) &&
    isText(caption) &&
    isListOf(runs, (run) => isObject(run) && isText(run["name"]))
  );
}

const tones: { readonly [sign: string]: string } = { "✓": "holds", "✗": "fails" };

interface Properties {
  readonly value: Json;
  /** The what-if state. Undefined without a kernel. */
  readonly whatIf: WhatIf | undefined;
  /** The same table without runs. */
  readonly still: JSX.Element;
}

export function VerdictTable({ value, whatIf, still }: Properties): JSX.Element {
  if (whatIf === undefined || !isVerdicts(value)) return still;
  const { heads, numeric, cells, caption, runs } = value;
  // The player closes if its run is no longer in the table.
  const { player, model } = whatIf.woken.value ?? {};
  const played = runs.find(({ name }) => name === player);
  const play = ({ name }: Played): Promise<void> => whatIf.wake(name, { kind: "answer" });
  const cell = (text: string, row: number, column: number): JSX.Element => {
    const run = runs.find((one) => one.row === row && one.column === column);
    const label = `${cells[row]![0]}, ${heads[column]}: ${text}. Play this run`;
    return (
      <td key={column} class={numeric[column] ? "number" : tones[text.charAt(0)]}>
        {run ? (
          <button type="button" aria-label={label} aria-pressed={run === played} onClick={() => void play(run)}>
            {text}
          </button>
        ) : (
          text
        )}
      </td>
    );
  };
  return (
    <div class="verdicts">
      {played ? null : <Progress whatIf={whatIf} />}
      <div class="verdicts-frame">
        <table>
          {caption === "" ? null : <caption>{caption}</caption>}
          <thead>
            <tr>
              {heads.map((head, column) => (
                <th key={column} scope="col" class={numeric[column] ? "number" : undefined}>
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {cells.map((texts, row) => (
              <tr key={row}>{texts.map((text, column) => cell(text, row, column))}</tr>
            ))}
          </tbody>
        </table>
      </div>
      {played && model ? (
        <MadeAtOnce.Provider value>
          <PlayerOutput key={played.name} value={model} run={{ player: played.name, whatIf }} />
        </MadeAtOnce.Provider>
      ) : (
        <p class="verdicts-invitation">Click an underlined verdict to play its run.</p>
      )}
    </div>
  );
}
