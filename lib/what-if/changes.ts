/** Applies a reader's changes to a run. They are untrusted plain data, so each is validated first. */
import { replayFrom } from "../draw/space/changes";
import { brief, list, timeText } from "../draw/words";
import { checkFinite, checkList, checkOneOf, checkPositive, checkTime, OptionError } from "../options/errors";
import type { Millis, NodeId } from "../protocol";
import { prefixOf } from "../seeds/prefix";
import type { Prefix } from "../seeds/prefix";
import { simulate } from "../sim";
import type { Run } from "../sim";
import { defaultUntilMs } from "../sim/options";
import type { Traced } from "../trace/replay";
import { withoutGuards } from "../verify/explore/guards";
import { asTheNetworkWould, isPlayable, moveLabel, nextStep, playOn } from "./by-hand";
import { changeText, choicesOfLinks, choicesOfMessage, choicesOfNode, cutOf, othersThan } from "./choices";
import type { GuardRemoval, HandMove, Intervention, RunChange } from "./intervention";
import type { Possibilities } from "./messages";
import { momentAt, timeAfter } from "./moment";
import type { Moment } from "./moment";
import { changedAt, isMirror } from "./simulation";

/** A run, and what was done to get it. */
export interface Changed {
  readonly run: Traced;
  /** The changes, except those that a later change undid. */
  readonly changes: readonly RunChange[];
  /** A clause for each change: `C crashes at 301 ms`. */
  readonly story: readonly string[];
}

/** Each change runs the protocol again. */
const changesMost = 200;

export function isSimulation(run: Traced): run is Run {
  return "options" in run && "endedAtMs" in run;
}

export const isHandMove = <Change extends Intervention | HandMove>(change: Change): change is Change & HandMove =>
  change.kind === "play" || change.kind === "onward";

/**
 * Makes changes one after the other, each to the run that the earlier ones have left.
 * @throws RangeError where a change is malformed, or not possible at its moment
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }), network: { latencyMs: 10 } });
 * withChanges(run, [{ at: 5, kind: "crash", node: "C" }]).story; // → ["C crashes at 5 ms"]
 */
export function withChanges(run: Traced, changes: readonly RunChange[]): Changed {
  if (!Array.isArray(changes) || changes.length > changesMost)
    throw new OptionError("changes", changes, `a list of at most ${changesMost} changes`);
  return (changes as readonly RunChange[]).reduce(withOneMore, { run, changes: [], story: [] });
}

/** @throws RangeError as `withChanges` */
export function withOneMore(before: Changed, change: RunChange): Changed {
  check(change, `changes[${before.changes.length}]`);
  if (change.kind === "without") return withoutGuard(before, change);
  const { run, changes, story } = before;
  if (isSimulation(run)) {
    if (isHandMove(change))
      throw new RangeError("This run is simulated: you can change its faults, but not choose its steps.");
    const other = changedAt(run, change.at, change);
    replayFrom(run, other, eventFrom(other, change.at));
    const words = changeText(change, possibilitiesAt(run, change.at), ` at ${timeText("ms", change.at)}`);
    // A slider's new value replaces its later ones, unless another kind of change has built on them.
    const built = changes.findLastIndex((one) => !("factor" in one));
    const stays = (_: unknown, at: number): boolean =>
      at <= built || changes[at]!.kind !== change.kind || changes[at]!.at < change.at;
    return { run: other, changes: [...changes.filter(stays), change], story: [...story.filter(stays), words] };
  }
  if (!isPlayable(run)) throw new RangeError("This run is a recording, so you cannot change it.");
  if (!isHandMove(change)) throw new RangeError("In a run that counts steps, choose what happens next.");
  const prefix = afterSteps(run, change.at);
  const moves = change.kind === "play" ? [change.move] : asTheNetworkWould(prefix);
  const other = playOn(prefix, moves);
  const kept = changes.filter(({ at }) => at < change.at);
  return {
    run: other,
    changes: [...kept, ...moves.map((move, index): RunChange => ({ at: change.at + index, kind: "play", move }))],
    story: [...story.slice(0, kept.length), ...moves.map((_, index) => moveLabel(other, change.at + index))],
  };
}

function withoutGuard({ run, changes, story }: Changed, change: RunChange & GuardRemoval): Changed {
  if (!isSimulation(run)) throw new RangeError("A guard can be switched off only in a simulated run.");
  const { guard } = change;
  const protocol = Object.fromEntries(run.nodes.map((node) => [node, withoutGuards(run.protocols[node]!, [guard])]));
  const other = simulate({ ...run.options, protocol, onFailure: "report" });
  const [was, is] = [run.trace.events, other.trace.events];
  const parting = [...is, undefined].findIndex((event, index) => JSON.stringify(event) !== JSON.stringify(was[index]));
  const at =
    parting < 0 ? change.at : Math.floor(Math.min(...[was, is].map((events) => events[parting]?.at ?? Infinity)));
  return {
    run: other,
    changes: [...changes, { at, kind: "without", guard }],
    story: [...story, `the guard “${guard}” is switched off`],
  };
}

/** The first event at or after a time; the number of events where there is none. */
export function eventFrom({ trace: { events } }: Traced, time: number): number {
  const index = events.findIndex(({ at }) => at >= time);
  return index < 0 ? events.length : index;
}

function afterSteps(run: Traced, steps: number): Prefix {
  const { participants, schedule } = prefixOf(run, run.trace.events.length - 1);
  if (!Number.isInteger(steps) || steps > schedule.moves.length)
    throw new OptionError("at", steps, `a whole number of steps from 0 to ${schedule.moves.length}`);
  return { participants, schedule: { ...schedule, moves: schedule.moves.slice(0, steps) } };
}

const kinds = ["crash", "restart", "pause", "resume", "clock", "cut", "heal", "drop", "delay", "duplicate"];
const moveKinds = ["deliver", "timer", "restart", "crash", "drop", "duplicate", "wake"];

/** Nodes, messages and cuts are checked against the run, when the change is made. */
function check(change: RunChange, name: string): void {
  if (typeof change !== "object" || change === null) throw new OptionError(name, change, "an object");
  checkOneOf(`${name}.kind`, change.kind, [...kinds, "load", "latency", "play", "onward", "without"]);
  checkTime(`${name}.at`, change.at);
  if ("forMs" in change) checkPositive(`${name}.forMs`, change.forMs);
  if (change.kind === "clock") checkFinite(`${name}.byMs`, change.byMs);
  if (change.kind === "delay") checkPositive(`${name}.byMs`, change.byMs);
  if (change.kind === "load" || change.kind === "latency") checkPositive(`${name}.factor`, change.factor);
  if (change.kind === "play") checkOneOf(`${name}.move.kind`, change.move?.kind, moveKinds);
  if (change.kind === "without" && typeof change.guard !== "string")
    throw new OptionError(`${name}.guard`, change.guard, "the name of a guard");
  if (change.kind !== "cut") return;
  checkList(`${name}.from`, change.from);
  checkList(`${name}.to`, change.to);
}

/** The nodes, messages and cuts that a reader can change at a given time of a simulation. */
export function possibilitiesAt(run: Run, atMs: Millis): Possibilities {
  const { conditions, underway, cuts } = momentAt(run.trace, atMs);
  return {
    kind: "possible",
    atMs,
    nodes: run.nodes.map((name) => ({ name, condition: conditions.get(name) ?? "up" })),
    messages: underway.map(({ id, from, to, message, sentAt }) => {
      return { id, name: brief(message), text: `${brief(message)} · ${from} → ${to}`, from, to, sentAt };
    }),
    cuts: cuts.flatMap((cut) => {
      const mirror = cuts.find((other) => isMirror(cut, other));
      if (mirror && mirror.id < cut.id) return [];
      return {
        id: cut.id,
        ids: mirror ? [cut.id, mirror.id] : [cut.id],
        ...cutWords(cut, mirror !== undefined, run.nodes.length),
      };
    }),
  };
}

function cutWords(
  { groups, links }: Moment["cuts"][number],
  bothWays: boolean,
  nodes: number,
): { readonly text: string; readonly words: string } {
  const side = (end: 0 | 1): readonly NodeId[] => [...new Set(links.map((link) => link[end]))];
  const sides = groups ?? [side(0), side(1)];
  const text = sides.map((group) => group.join(" ")).join(groups || bothWays ? " ‖ " : " → ");
  const [fewer = [], more = []] = sides.toSorted((one, other) => one.length - other.length);
  if (!groups && !bothWays) return { text, words: `from ${list(side(0))} to ${list(side(1))}` };
  if (sides.length > 2) return { text, words: `into ${sides.length} groups` };
  if (more.length === 1) return { text, words: `between ${fewer[0]} and ${more[0]}` };
  const isFromAll = fewer.length + more.length === nodes;
  return {
    text,
    words: isFromAll ? `that isolates ${list(fewer)}` : `that separates ${list(fewer)} from ${list(more)}`,
  };
}

/** Whether nothing is left to change. A run that has only fallen silent goes on when a node restarts or resumes. */
export function hasEnded(run: Run, atMs: Millis): boolean {
  const { trace, endedAtMs } = run;
  if (atMs <= endedAtMs) return false;
  if (trace.events.some(({ kind }) => kind === "violation" || kind === "fail")) return true;
  if (atMs > (run.options.untilMs ?? defaultUntilMs)) return true;
  // A run of a single moment has no earlier one to go back to.
  return endedAtMs > 0 && [...momentAt(trace, atMs).conditions.values()].every((condition) => condition === "up");
}

/** Every change that the page offers after an event, each lasting until the run's end. */
export function offeredChanges(run: Traced, event: number): readonly RunChange[] {
  if (!isSimulation(run)) {
    const prefix = prefixOf(run, event);
    const at = prefix.schedule.moves.length;
    return nextStep(prefix).moves.flatMap(({ move, impossible }) => (impossible ? [] : { at, kind: "play", move }));
  }
  const possible = possibilitiesAt(run, timeAfter(run.trace, event));
  if (hasEnded(run, possible.atMs)) return [];
  const { nodes } = run;
  const choices = [
    ...possible.nodes.flatMap(({ name, condition }) => choicesOfNode(name, condition, othersThan(name, possible))),
    ...possible.messages.flatMap(({ id }) => choicesOfMessage(id)),
    ...nodes.slice(1).flatMap((_, gap) => choicesOfLinks(nodes.slice(0, gap + 1), nodes.slice(gap + 1))),
  ];
  const links = nodes.flatMap((one, index) =>
    nodes
      .slice(index + 1)
      .flatMap((other) => [cutOf([one], [other], true), cutOf([one], [other], false), cutOf([other], [one], false)]),
  );
  const repairs = possible.cuts.map(({ id }): Intervention => ({ kind: "heal", cut: id }));
  return [...choices.map(({ change }) => change), ...links, ...repairs].map((change) => ({
    at: possible.atMs,
    ...change,
  }));
}
