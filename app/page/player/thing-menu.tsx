/** The context menu for a clicked node, message or link: what-if choices, or the next moves. */
import type { JSX } from "preact";
import { useLayoutEffect, useId, useRef, useState } from "preact/hooks";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { timeOf } from "../../../lib/draw/player/playback";
import type { NextStep, Possibilities } from "../../../lib/what-if/messages";
import type { WhatIf } from "../state/what-if";
import { MenuList, moveWithin, useOpenList, type MenuItem } from "../views/menu";
import { changeFor, linkOf, movesOf, nameOf, verbsOf } from "./choices";
import type { ThingAt } from "./things";

/** More would not fit beside the click; "What next …" has them all. */
const movesMost = 8;

/** A click on a node, message or link. */
export interface Clicked {
  readonly at: ThingAt;
  readonly model: PlayerModel;
  /** In pixels from the player's corner. */
  readonly x: number;
  readonly y: number;
}

interface Properties {
  readonly clicked: Clicked;
  readonly whatIf: WhatIf;
  readonly onClose: () => void;
  /** Forwards the player's shortcuts to it. */
  readonly onKey: (event: KeyboardEvent) => void;
}

type Possible = Possibilities | NextStep | null;

/** The choices at the clicked time; null until the kernel replies. */
function usePossible({ clicked: { at, model }, whatIf }: Properties): Possible {
  const [possible, setPossible] = useState<Possible>(null);
  useLayoutEffect(() => {
    // A click alone does not run the cell.
    void whatIf.possible(whatIf.momentAt(model.steps[at.index]!.event), true).then(setPossible);
  }, []);
  return possible;
}

function itemsFor({ clicked: { at, model }, whatIf }: Properties, known: Possible): readonly MenuItem[] {
  const moment = whatIf.momentAt(model.steps[at.index]!.event);
  const change = async (verb: string): Promise<void> => {
    const possible = known ?? (await whatIf.possible(moment, false));
    if (possible?.kind !== "possible") return possible ? whatIf.offerNow() : undefined;
    const chosen = changeFor(model, at, verb, possible);
    if (chosen === undefined) whatIf.refuse("At this moment, that is not possible.");
    else await whatIf.change(chosen, moment);
  };
  const open = (): void => void whatIf.offerNow();
  if (model.time === "ms" && known?.kind !== "next") {
    const prepare = (verb: string): void => {
      const chosen = known ? changeFor(model, at, verb, known) : undefined;
      if (chosen) whatIf.prepare(chosen, moment);
    };
    const items = verbsOf(model, at).map((verb) => ({
      label: verb,
      act: () => void change(verb),
      prepare: () => prepare(verb),
    }));
    const cut = { label: "Cut one link …", act: () => void whatIf.offerNow(linkOf(model, at.thing)) };
    return [...items, ...(at.thing.kind === "node" ? [] : [cut]), { label: "More …", act: open }];
  }
  const moves = movesOf(model, at, known?.kind === "next" ? known.moves : [])
    .toSorted((one, other) => Number(one.impossible !== undefined) - Number(other.impossible !== undefined))
    .slice(0, movesMost)
    .map(({ move, label, impossible }) => ({
      label,
      disabled: impossible !== undefined,
      act: () => void whatIf.change({ kind: "play", move }, moment),
    }));
  return [...moves, { label: "What next …", act: open }];
}

/** Positions the menu below the click, or above it if it would overflow the player or the window. */
function place(menu: HTMLElement, y: number): void {
  const { top, bottom } = menu.parentElement!.getBoundingClientRect();
  const floor = Math.min(bottom, document.querySelector(".presenter")?.getBoundingClientRect().top ?? innerHeight);
  const { height } = menu.getBoundingClientRect();
  const fits = top + y + 8 + height <= floor;
  menu.style.setProperty("--y", `${fits ? y + 8 : Math.max(0, 56 - top, y - 8 - height)}px`);
}

export function ThingMenu(properties: Properties): JSX.Element {
  const { clicked, onClose, onKey } = properties;
  const { at, model, x, y } = clicked;
  const root = useRef<HTMLDivElement>(null);
  const id = useId();
  const items = itemsFor(properties, usePossible(properties));
  useLayoutEffect(() => {
    place(root.current!, y);
    root.current!.querySelector<HTMLElement>("button:enabled")?.focus({ preventScroll: true });
  }, [items.length]);
  useOpenList(true, root, onClose);
  const name = nameOf(model, at.thing);
  return (
    <div
      class="thing-menu"
      ref={root}
      style={{ "--x": `${x}px` }}
      onKeyDown={(pressed) => {
        pressed.stopPropagation();
        const isStep = pressed.key === "ArrowLeft" || pressed.key === "ArrowRight";
        if (isStep || pressed.key === "Escape" || pressed.key === "Tab") onClose();
        else if (root.current !== null && moveWithin(root.current, pressed.key)) pressed.preventDefault();
        if (isStep) onKey(pressed);
      }}
    >
      <strong>
        {name} <span class="soft">{timeOf(model, at.index)}</span>
      </strong>
      <MenuList
        id={id}
        label={`${model.time === "ms" ? "What if" : "What next"}: ${name}`}
        items={items}
        onChoose={(item) => {
          onClose();
          item.act();
        }}
      />
    </div>
  );
}
