/** What the page gives its player: the runs to show, and the callbacks through which the player reports back. */
import type { Finds } from "../../../lib/draw/player/find";
import type { PlayerModel } from "../../../lib/draw/player/model";
import type { OtherPart } from "../../../lib/what-if/messages";
import type { Scaled, Side } from "../state/what-if";
import type { ThingAt } from "./things";

/** What the player tells the page. */
export interface PageAdditions {
  /** A button of the page's own, which Enter presses. */
  readonly control?: HTMLElement;
  /** Another step is shown: the trace's event that it began with, and its time. */
  readonly onEvent?: (event: number, at: number) => void;
  /** The reader has clicked on something, and the player shows when it was there. */
  readonly onThing?: (thing: ThingAt, model: PlayerModel, point: { clientX: number; clientY: number }) => void;
  /** The reader has moved a slider of the machines. */
  readonly onScale?: (scaled: Scaled) => Promise<void>;
  /** The player has turned to the other run. */
  readonly onSide?: (side: Side) => void;
  /** The reader wants to see the code beside the run, or no longer. Missing where there is none. */
  readonly onCode?: () => void;
  /** The reader has pressed one of the player's keys. */
  readonly onKeyed?: () => void;
}

type BySide<Value> = { readonly [side in Side]?: Value | undefined };

/** What a player shows: one run, which is `before`, or two. */
export interface Runs {
  readonly models: BySide<PlayerModel>;
  /** Until when two runs are the same, and when they differ. */
  readonly compared?: { readonly partsAt: number; readonly differences: readonly number[] };
  readonly long?: LongRuns;
}

/** Runs of which a kernel has more than is drawn. */
export interface LongRuns {
  readonly events: BySide<number>;
  /** The part in which an event is; null where the kernel no longer has the run. */
  readonly part: (side: Side, event: number) => Promise<OtherPart | null>;
  readonly find: (side: Side, query: string) => Promise<Finds | null>;
}

export const otherThan = (side: Side): Side => (side === "before" ? "after" : "before");

/** The last step that had begun when an event took place. */
export function stepOf({ steps }: PlayerModel, event: number): number {
  return Math.max(
    0,
    steps.findLastIndex((step) => step.event <= event),
  );
}
