/** What a page asks of a run that it shows, and what it is told: plain data. */
import type { Finds } from "../draw/player/find";
import type { FutureVerdict, PlayerModel } from "../draw/player/model";
import type { CodeFile, RunLines } from "../lines/model";
import type { Millis, NodeId } from "../protocol";
import type { NextMove } from "../seeds/schedule";
import type { GuardRemoval, HandMove, Intervention, RunChange } from "./intervention";

/**
 * Asks about a moment of a run; with a `change`, for the future that would have come of it; with `outlook`, whether the
 * run can still go wrong from there.
 */
export interface WhatIfRequest {
  /** The player's name, as its HTML bears it. */
  readonly player: string;
  /** Asks about the future that these changes make of the player's run. */
  readonly changes?: readonly RunChange[];
  /** An index into the trace's events: the change comes after it. */
  readonly event: number;
  readonly change?: Intervention | HandMove | GuardRemoval;
  /** The reader has not made this change yet: its future takes the place of no run that is remembered. */
  readonly tentative?: boolean;
  readonly outlook?: boolean;
  /** Asks for the part of a long run in which the event is: a page has only what is in view. `before`: an event of the original. */
  readonly part?: boolean | "before";
  /** Asks for the run as a player: a `ChangedRun`, or without `changes` an `OtherPart`. */
  readonly show?: boolean;
  /** Asks for the steps that match what a reader has typed. */
  readonly query?: string;
  /** Asks which lines of code ran in each step; of a long run, in the part in which the event is. */
  readonly lines?: boolean;
}

/** What a reader can take hold of at a moment of a simulation. */
export interface Possibilities {
  readonly kind: "possible";
  readonly atMs: Millis;
  readonly nodes: readonly { readonly name: NodeId; readonly condition: "up" | "down" | "paused" }[];
  /** Messages on their way, in the order in which they were sent. */
  readonly messages: readonly {
    readonly id: number;
    /** `Apply 2`; in `text`, with its sender and receiver. */
    readonly name: string;
    readonly text: string;
    readonly from: NodeId;
    readonly to: NodeId;
    readonly sentAt: Millis;
  }[];
  readonly cuts: readonly {
    readonly id: number;
    /** A cut in both directions is two in the trace. */
    readonly ids: readonly number[];
    /** `A ‖ B C`; in `words`, `that isolates A`. */
    readonly text: string;
    readonly words: string;
  }[];
}

/** How a property stands after a step. A goal that must stay within reach cannot be judged from one run. */
export interface Standing {
  readonly property: string;
  readonly state: "holds" | "broken" | "not yet" | "not known here";
}

/** What can happen next in a run that counts steps. */
export interface NextStep {
  readonly kind: "next";
  /** How many steps there have been. */
  readonly step: number;
  /** `label` is short, and tells the move from the others; `text` has all that a message says. */
  readonly moves: readonly (NextMove & { readonly label: string })[];
  readonly standings: readonly Standing[];
}

/** Whether a run can still go wrong without a further fault. */
export interface Outlook {
  readonly kind: "outlook";
  /** In how many steps, at the least; missing where none of the runs that were tried goes wrong. */
  readonly steps?: number;
  /** All runs of up to so many steps were tried; missing where there is nothing else to try. */
  readonly tried?: number;
}

/** Something that went another way. A text is undefined where nothing of the kind happens. */
export interface Difference {
  readonly at: number;
  /** For a reader: `Sam's “get seat” returns Sam instead of Ben.` */
  readonly text: string;
  /** Whether it says that a property or a handler fails in the changed run. */
  readonly isFailure?: true;
  /** Where it is seen: in the changed run, unless it happens only in the original. */
  readonly where: { readonly run: "before" | "after"; readonly event: number };
  /** A sentence without a full stop, for example `C becomes leader at 350 ms`. */
  readonly changed: string | undefined;
  readonly original: string | undefined;
}

/** A part of the same run. */
export interface OtherPart {
  readonly kind: "part";
  readonly model: PlayerModel;
  /** Of a future: the same time in the run that it is compared with. */
  readonly other?: PlayerModel;
  /** How many events the whole run has. */
  readonly events: number;
}

/** Another future, as a player that can be changed in turn. */
export interface ChangedRun {
  readonly kind: "changed";
  readonly player: string;
  /** The name of the player whose run was changed first. */
  readonly original: string;
  readonly model: PlayerModel;
  /** The original run, to the same scale; missing where it has ended by then. */
  readonly before?: PlayerModel;
  /** How many events both runs have. */
  readonly events: { readonly before: number; readonly after: number };
  /** All that was done to the original, and each change in words: `C crashes at 301 ms`. */
  readonly changes: readonly RunChange[];
  readonly story: readonly string[];
  /** Until when it is the same as the original, in the run's unit. */
  readonly partsAt: number;
  /** The moment of the last change: `161 ms` or `step 7`. */
  readonly when: string;
  /** What went another way than in the original, the most important first. */
  readonly differences: readonly Difference[];
  /** When it first goes another way, for the checksum of a link: these do not depend on what is said. */
  readonly turningPoints: readonly number[];
  /** What the player's `outcome` says of the original run and of this one. */
  readonly outcome?: { readonly before: string; readonly after: string };
  /** What the player's `verdict` says of it. */
  readonly verdict?: FutureVerdict;
  /** Of a run that is played by hand: what can happen after its last step. */
  readonly next?: NextStep;
  /** Why the moves of an answer were not played to their end. */
  readonly stopped?: string;
  /** What gives this run: the `faults` of `simulate`, or the `moves` of `playSchedule`. */
  readonly code: string;
}

/** `unknown`: the kernel has not shown this run, or not lately. */
export type WhatIfAnswer =
  | Possibilities
  | NextStep
  | Outlook
  | OtherPart
  | ChangedRun
  | ({ readonly kind: "found" } & Finds)
  /** A file of the library is given by its key. */
  | ({ readonly kind: "lines" } & RunLines<CodeFile | string>)
  | { readonly kind: "unknown" }
  | { readonly kind: "refused"; readonly reason: string };
