/** The panel beside a player's drawing that lists the what-if choices at the current time. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { choicesOfMessage, choicesOfNode, cutOf, othersThan, type Choice } from "../../../lib/what-if/choices";
import type { Intervention } from "../../../lib/what-if/intervention";
import type { Possibilities } from "../../../lib/what-if/messages";
import type { Offer, WhatIf } from "../state/what-if";
import { NextSteps } from "./next-steps";

type Choose = (change: Intervention) => void;

interface RowProperties {
  readonly name: string;
  readonly choices: readonly Choice[];
  readonly choose: Choose;
  readonly prepare: Choose;
}

function Row({ name, choices, choose, prepare }: RowProperties): JSX.Element {
  return (
    <li>
      <span class="what-if-name">{name}</span>
      {choices.map(({ verb, change }) => (
        <button
          type="button"
          class="small"
          key={change.kind}
          aria-label={`${name} ${verb}`}
          onPointerEnter={() => prepare(change)}
          onFocus={() => prepare(change)}
          onClick={() => choose(change)}
        >
          {verb}
        </button>
      ))}
    </li>
  );
}

interface Chosen {
  readonly possible: Possibilities;
  readonly link: Offer["link"];
  readonly choose: Choose;
}

/** A form that cuts one link, or all links across the gap between two lanes, in one or both directions. */
function CutLink({ possible, link, forMs, choose }: Chosen & { readonly forMs: number | undefined }): JSX.Element {
  const names = possible.nodes.map(({ name }) => name);
  const single = names.map((name) => [name]);
  const ends = [
    [...single, ...names.slice(2).map((_, at) => names.slice(0, at + 2))],
    [...single, ...names.slice(2).map((_, at) => names.slice(at + 1))],
  ] as const;
  const [[one, other], setEnds] = useState(link ?? [0, 1]);
  const [way, setWay] = useState("both");
  const from = ends[0][one]!;
  const to = ends[1][other]!.filter((name) => !from.includes(name));
  const end = (side: 0 | 1): JSX.Element => (
    <select
      aria-label={side === 0 ? "One end of the link" : "Other end of the link"}
      value={side === 0 ? one : other}
      data-first={link && side === 0 ? "" : undefined}
      onChange={({ currentTarget: { value } }) => setEnds(side === 0 ? [Number(value), other] : [one, Number(value)])}
    >
      {ends[side].map((group, at) => (
        <option key={at} value={at}>
          {group.join(" ")}
        </option>
      ))}
    </select>
  );
  return (
    <div class="what-if-line" role="group" aria-label="Cut a link">
      {end(0)}
      <select aria-label="Direction" value={way} onChange={({ currentTarget: { value } }) => setWay(value)}>
        <option value="both">↔ both ways</option>
        <option value="there">→ one way</option>
        <option value="back">← one way back</option>
      </select>
      {end(1)}
      <button
        type="button"
        class="small"
        aria-label="The link is cut"
        disabled={to.length === 0}
        onClick={() => choose(way === "back" ? cutOf(to, from, false, forMs) : cutOf(from, to, way === "both", forMs))}
      >
        is cut
      </button>
    </div>
  );
}

function Choices(
  chosen: Chosen & { readonly refuse: (reason: string) => void; readonly prepare: Choose },
): JSX.Element {
  const { possible, link, prepare } = chosen;
  const { nodes, messages, cuts } = possible;
  const [duration, setDuration] = useState("");
  const forMs = duration.trim() === "" ? undefined : Number(duration);
  const isWrong = forMs !== undefined && !(forMs > 0 && forMs < Infinity);
  const choose: Choose = (change) =>
    isWrong
      ? chosen.refuse(`The duration is “${duration}”; it must be a number above 0, or empty.`)
      : chosen.choose(change);
  const lasts = isWrong ? undefined : forMs;
  return (
    <>
      <label class="what-if-line">
        For how long?
        <input
          type="text"
          inputMode="decimal"
          placeholder="to the end"
          value={duration}
          aria-invalid={isWrong}
          onInput={({ currentTarget: { value } }) => setDuration(value)}
        />
        ms
      </label>
      {nodes.length > 1 ? <CutLink key={link?.join()} {...chosen} forMs={lasts} choose={choose} /> : null}
      <ul class="what-if-choices">
        {cuts.map(({ id, text }) => (
          <Row
            key={`cut ${id}`}
            name={text}
            choices={[{ verb: "is repaired", change: { kind: "heal", cut: id } }]}
            prepare={prepare}
            choose={choose}
          />
        ))}
        {nodes.map(({ name, condition }) => (
          <Row
            key={name}
            name={name}
            choices={choicesOfNode(name, condition, othersThan(name, possible), lasts)}
            prepare={prepare}
            choose={choose}
          />
        ))}
        {messages.map(({ id, text }) => (
          <Row key={id} name={text} choices={choicesOfMessage(id, lasts)} prepare={prepare} choose={choose} />
        ))}
      </ul>
    </>
  );
}

interface Properties {
  readonly offer: Offer;
  readonly whatIf: WhatIf;
  readonly onClose: () => void;
}

export function WhatIfOffer({ offer: { possible, link, outlook }, whatIf, onClose }: Properties): JSX.Element {
  const close = (): void => {
    onClose();
    whatIf.close();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const section = event.currentTarget as HTMLElement;
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === "Escape") close();
    else if (by !== undefined && event.target instanceof HTMLButtonElement) {
      const rows = [...section.querySelectorAll("li:has(button:enabled)")];
      rows[rows.indexOf(event.target.closest("li")!) + by]?.querySelector("button")?.focus();
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <section class="what-if" aria-label="What if" tabIndex={-1} onKeyDown={onKeyDown}>
      <div class="what-if-head">
        <strong>
          {possible.kind === "possible"
            ? `What if, at ${possible.atMs} ms …`
            : `What happens after step ${possible.step}?`}
        </strong>
        <button type="button" class="small" onClick={close}>
          Close
        </button>
      </div>
      {possible.kind === "possible" ? (
        <Choices
          possible={possible}
          link={link}
          choose={(change) => void whatIf.change(change)}
          prepare={(change) => whatIf.prepare(change)}
          refuse={(reason) => whatIf.refuse(reason)}
        />
      ) : (
        <NextSteps next={possible} outlook={outlook} whatIf={whatIf} />
      )}
    </section>
  );
}
