/** A run that the reader has changed: the result above the player, and the details in the player's menu. */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import type { Difference } from "../../../lib/what-if/messages";
import type { Future, WhatIf } from "../state/what-if";
import { cellWith } from "./as-cell";
import { firstOf, leadingDifference, outcomeWords, titleOf } from "./future-words";
import type { PagePlayer } from "./page-player";

function partingOf({ partsAt, model }: Future): string {
  return `Both runs are the same until ${model.time === "ms" ? `${partsAt} ms` : `step ${partsAt}`}.`;
}

/** Buttons that export the changed run, at the current time, as a link or a new cell. */
function TakeAlong({ future, whatIf }: { future: Future; whatIf: WhatIf }): JSX.Element | null {
  const { home } = whatIf;
  if (home === undefined) return null;
  const cell = (): string | null => cellWith(home.source?.() ?? "", future, whatIf.at);
  const add = (): void => {
    // The reader may have taken the player out of the cell's code meanwhile.
    const source = cell();
    if (source !== null) home.add?.(source);
  };
  return (
    <>
      <button type="button" class="small" onClick={() => home.copyLink(whatIf)}>
        Copy link
      </button>
      {home.add && cell() !== null ? (
        <button type="button" class="small" onClick={add}>
          Add as a cell
        </button>
      ) : null}
    </>
  );
}

/** Jumps to the time of a difference. Not a `button` element, so that it wraps with the surrounding text. */
function DifferenceLink({ difference, player }: { difference: Difference; player: PagePlayer }): JSX.Element {
  const go = (event: Event): void => {
    event.preventDefault();
    player.go(difference.where);
  };
  return (
    <span
      role="button"
      tabIndex={0}
      class={difference.isFailure ? "difference is-failure" : "difference"}
      title="Go to this moment"
      onClick={go}
      onKeyDown={(event) => (event.key === " " || event.key === "Enter") && go(event)}
    >
      {difference.text}
    </span>
  );
}

function Sides({ whatIf, player }: { whatIf: WhatIf; player: PagePlayer }): JSX.Element {
  return (
    <div class="sides" role="group" aria-label="Which run is shown">
      {(["before", "after"] as const).map((side) => (
        <button
          type="button"
          class="small"
          key={side}
          aria-pressed={whatIf.side.value === side}
          onClick={() => player.turnTo(side)}
        >
          {side === "before" ? "Before" : "After"}
        </button>
      ))}
    </div>
  );
}

interface Properties {
  readonly future: Future;
  readonly whatIf: WhatIf;
  readonly player: PagePlayer;
  /** Additional action buttons. */
  readonly children?: ComponentChildren;
}

const isCompared = ({ before, next }: Future): boolean => before !== undefined || !next;

/** The result in the author's words, or else the most important difference. */
function Result({ future, player }: Omit<Properties, "whatIf">): JSX.Element {
  const [outcome, first] = [outcomeWords(future), leadingDifference(future)];
  return (
    <p class="future-first">
      {outcome ? (
        <>
          <b class="future-outcome">{outcome.now}</b> <span class="soft">{outcome.before}</span>{" "}
        </>
      ) : null}
      {first ? <DifferenceLink difference={first} player={player} /> : outcome ? null : <b>{firstOf(future)}</b>}
    </p>
  );
}

export function FutureHead({ future, whatIf, player, children }: Properties): JSX.Element {
  const { verdict } = future;
  const canUndo = whatIf.undoable > 0;
  return (
    <section
      class="future-head"
      aria-label="What came of the change"
      onKeyDown={(event) => event.key !== "Enter" && event.key !== " " && player.onKey(event)}
    >
      <h3 tabIndex={-1}>{titleOf(future)}</h3>
      {verdict ? <p class={verdict.good ? "future-verdict is-good" : "future-verdict"}>{verdict.text}</p> : null}
      {isCompared(future) || future.changes.length > 0 ? <Result future={future} player={player} /> : null}
      <div class="future-actions">
        {isCompared(future) ? <Sides whatIf={whatIf} player={player} /> : null}
        <button type="button" class="small" onClick={() => (canUndo ? whatIf.undo() : whatIf.reset())}>
          {canUndo ? "Undo" : "Reset"}
        </button>
        {children}
      </div>
    </section>
  );
}

/** The part of the player's menu that is about the change. */
export function FutureMenu({ future, whatIf, player }: Properties): JSX.Element {
  const [showsCode, setShowsCode] = useState(false);
  const others = future.differences.filter((one) => one !== leadingDifference(future));
  return (
    <div
      slot="menu"
      class="future-menu"
      onKeyDown={(event) => (event.key === "Enter" || event.key === " ") && event.stopPropagation()}
    >
      <div class="take-along">
        <TakeAlong future={future} whatIf={whatIf} />
        <button type="button" class="small" aria-expanded={showsCode} onClick={() => setShowsCode(!showsCode)}>
          Code
        </button>
        {whatIf.undoable > 1 ? (
          <button type="button" class="small" onClick={() => whatIf.reset()}>
            Reset
          </button>
        ) : null}
        {isCompared(future) ? <span class="soft">{partingOf(future)}</span> : null}
      </div>
      {showsCode ? <pre tabIndex={0}>{future.code}</pre> : null}
      {others.length > 0 ? (
        <ul aria-label="More differences">
          {others.map((difference) => (
            <li key={difference.text}>
              <DifferenceLink difference={difference} player={player} />
            </li>
          ))}
        </ul>
      ) : null}
    </div>
  );
}
