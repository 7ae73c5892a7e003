/** Lets the reader schedule a step-based run: lists the possible next moves and the status of each property. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { NextStep, Outlook } from "../../../lib/what-if/messages";
import type { WhatIf } from "../state/running/what-if";

const statusSymbols = { holds: "✓", broken: "✗", "not yet": "…", "not known here": "?" } as const;

function describeOutlook({ steps, tried: searchDepth }: Outlook): string {
  if (steps === 0) return "A property has already failed.";
  if (steps !== undefined) return `Yes, in ${steps === 1 ? "1 step" : `${steps} steps`}.`;
  if (searchDepth === undefined) return "Not without another fault. All other continuations were checked.";
  return `Not within ${searchDepth === 1 ? "1 step" : `${searchDepth} steps`} without another fault. Longer runs were not checked.`;
}

interface Properties {
  /** The possible moves, and each property's status (`standings`). A move's `impossible` says why it is disabled. */
  readonly next: NextStep;
  /** The result of a search for a continuation in which a property fails; undefined until the reader asks. */
  readonly outlook: Outlook | undefined;
  readonly whatIf: WhatIf;
}

export function NextSteps({ next, outlook, whatIf }: Properties): JSX.Element {
  const [showsAll, setShowsAll] = useState(false);
  const ordinaryMoves = next.moves.filter(({ isFault, impossible }) => !isFault && impossible === undefined);
  const otherMoves = next.moves.filter((move) => !ordinaryMoves.includes(move));
  const visibleMoves = showsAll ? [...ordinaryMoves, ...otherMoves] : ordinaryMoves;
  return (
    <>
      <ul class="next-steps">
        {visibleMoves.map(({ move, label, text, impossible }) => (
          <li key={JSON.stringify(move)}>
            <button
              type="button"
              class="small"
              disabled={impossible !== undefined}
              title={text}
              onClick={() => void whatIf.change({ kind: "play", move })}
            >
              {label}
            </button>
            {impossible === undefined ? null : <span class="soft"> {impossible}</span>}
          </li>
        ))}
      </ul>
      {next.moves.length === 0 ? <p>Nothing can happen any more.</p> : null}
      <div class="what-if-line">
        {showsAll || next.moves.length === visibleMoves.length ? null : (
          <button type="button" class="small" onClick={() => setShowsAll(true)}>
            Show faults and impossible steps
          </button>
        )}
        {ordinaryMoves.some(({ move }) => move.kind === "deliver") ? (
          <button type="button" class="small" onClick={() => void whatIf.change({ kind: "onward" })}>
            Deliver the next messages
          </button>
        ) : null}
        {next.standings.some(({ state }) => state === "holds") ? (
          <button type="button" class="small" onClick={() => void whatIf.fetchOutlook()}>
            Can a property still fail?
          </button>
        ) : null}
        {outlook === undefined ? null : <strong role="status">{describeOutlook(outlook)}</strong>}
      </div>
      {next.standings.length === 0 ? null : (
        <ul class="standings" aria-label="Properties">
          {next.standings.map(({ property, state }) => (
            <li key={property} class={state === "broken" ? "bad" : ""}>
              <span aria-hidden="true">{statusSymbols[state]}</span> {property}: {state}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
