/** Applies a reader's what-if changes to a run, and lists the possible ones. Changes are untrusted, and validated. */
import { replayFrom } from "../../draw/space/changes";
import { shortMessageLabel, list, timeText } from "../../draw/words";
import { checkFinite, checkList, checkOneOf, checkPositive, checkTime, OptionError } from "../../base/options/errors";
import type { Millis, NodeId } from "../../base/protocol";
import { prefixOf } from "../../verify/seeds/prefix";
import type { Prefix } from "../../verify/seeds/prefix";
import { simulateOnce } from "../../sim/simulate";
import type { Fault, Run } from "../../sim";
import { defaultUntilMs } from "../../sim/options";
import type { Traced } from "../../base/trace/replay";
import { withoutGuards } from "../../verify/explore/guards";
import { inOrderDeliveries, isPlayable, moveLabel, nextStep, extendRun } from "./by-hand";
import { changeText, choicesOfLinks, choicesOfMessage, choicesOfNode, cutOf, othersThan } from "./choices";
import type { Continuation, GuardRemoval, HandMove, Intervention, RunChange } from "./intervention";
import type { Possibilities } from "./messages";
import { withNearestCut } from "./migrations/nearest-cut";
import { momentAt, timeAfter } from "./moment";
import type { Moment } from "./moment";
import { planWithChange, isMirror, lengthened, simulateWithFaults } from "./simulation";

/** A changed run, with the changes that produced it. */
export interface Changed {
  readonly run: Traced;
  /** The changes, except those that a later change undid. */
  readonly changes: readonly RunChange[];
  /** A description of each change: `C crashes at 301 ms`. */
  readonly story: readonly string[];
  /** The faults that do not happen, because a change has crashed their node. */
  readonly skipped?: readonly Fault[];
}

/** The number of changes is limited, because each one reruns the protocol. */
const maxChanges = 200;

export function checkChanges(changes: readonly RunChange[]): void {
  if (!Array.isArray(changes) || changes.length > maxChanges)
    throw new OptionError("changes", changes, `a list of at most ${maxChanges} changes`);
}

export function isSimulation(run: Traced): run is Run {
  return "options" in run && "endedAtMs" in run;
}

/** Whether a change steps a run by hand: `play` makes one move, and `onward` delivers several messages in order. */
export const isHandMove = <Change extends Intervention | HandMove | Continuation>(
  change: Change,
): change is Change & HandMove => change.kind === "play" || change.kind === "onward";

/**
 * Makes changes one after the other, each to the run that the earlier ones have left.
 * @param continuesMs how long a simulation goes on after each change, at least. Default: until its own limit.
 * @throws RangeError where a change is malformed, or not possible at its moment
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }), network: { latencyMs: 10 } });
 * withChanges(run, [{ at: 5, kind: "crash", node: "C" }]).story; // → ["C crashes at 5 ms"]
 */
export function withChanges(run: Traced, changes: readonly RunChange[], continuesMs?: Millis): Changed {
  checkChanges(changes);
  return changes.reduce<Changed>((before, change) => applyRunChange(before, change, continuesMs), {
    run,
    changes: [],
    story: [],
  });
}

/**
 * Applies one further change to a changed run.
 * @throws RangeError if the change is malformed, or not possible at its moment
 */
export function applyRunChange(before: Changed, change: RunChange, continuesMs?: Millis): Changed {
  validateChange(change, `changes[${before.changes.length}]`);
  if (change.kind === "without") return { ...before, ...withoutGuard(before, change) };
  const { run, changes, story } = before;
  if (isSimulation(run)) {
    if (isHandMove(change))
      throw new RangeError("This run is simulated: you can change its faults, but not choose its steps.");
    const longRun = continuesMs === undefined ? run : lengthened(run, Math.ceil(change.at + continuesMs));
    const time = timeText("ms", change.at);
    if (change.kind === "wait")
      return {
        ...before,
        run: longRun,
        changes: [...changes, change],
        story: [...story, `the run goes on after ${time}`],
      };
    const possibilities = possibilitiesAt(longRun, change.at);
    const meant = changes.some(({ kind }) => kind === "crash") ? withNearestCut(change, possibilities) : change;
    const { faults, skipped } = planWithChange(longRun, change.at, meant, before.skipped);
    const changedRun = simulateWithFaults(longRun, faults);
    // Fills the cache of the nodes' views for drawing, reusing the events that precede the change.
    replayFrom(change.at > run.endedAtMs ? longRun : run, changedRun, eventFrom(changedRun, change.at));
    const description = changeText(meant, possibilities, ` at ${time}`);
    // A new load or latency factor replaces those at the same or later times, except those that were set before a
    // change of another sort, such as a crash.
    const lastNonScalingIndex = changes.findLastIndex((previousChange) => !("factor" in previousChange));
    const isRetained = (_: unknown, at: number): boolean =>
      at <= lastNonScalingIndex || changes[at]!.kind !== change.kind || changes[at]!.at < change.at;
    return {
      run: changedRun,
      changes: [...changes.filter(isRetained), change],
      story: [...story.filter(isRetained), description],
      skipped,
    };
  }
  if (!isPlayable(run)) throw new RangeError("This run is a recording, so you cannot change it.");
  if (!isHandMove(change)) throw new RangeError("In a run that counts steps, choose what happens next.");
  const prefix = prefixAfterSteps(run, change.at);
  const moves = change.kind === "play" ? [change.move] : inOrderDeliveries(prefix);
  const changedRun = extendRun(prefix, moves);
  const retainedChanges = changes.filter(({ at }) => at < change.at);
  return {
    run: changedRun,
    changes: [
      ...retainedChanges,
      ...moves.map((move, index): RunChange => ({ at: change.at + index, kind: "play", move })),
    ],
    story: [
      ...story.slice(0, retainedChanges.length),
      ...moves.map((_, index) => moveLabel(changedRun, change.at + index)),
    ],
  };
}

/**
 * Simulates again with a guard (a named `out.guard` condition of the protocol) switched off. The change gets the time
 * at which the runs first differ.
 */
function withoutGuard({ run, changes, story }: Changed, change: RunChange & GuardRemoval): Changed {
  if (!isSimulation(run)) throw new RangeError("A guard can be switched off only in a simulated run.");
  const { guard } = change;
  const protocol = Object.fromEntries(run.nodes.map((node) => [node, withoutGuards(run.protocols[node]!, [guard])]));
  const changedRun = simulateOnce({ ...run.options, protocol, onFailure: "report" });
  const originalEvents = run.trace.events;
  const changedEvents = changedRun.trace.events;
  const divergenceIndex = [...changedEvents, undefined].findIndex(
    (event, index) => JSON.stringify(event) !== JSON.stringify(originalEvents[index]),
  );
  const at =
    divergenceIndex < 0
      ? change.at
      : Math.floor(
          Math.min(...[originalEvents, changedEvents].map((events) => events[divergenceIndex]?.at ?? Infinity)),
        );
  return {
    run: changedRun,
    changes: [...changes, { at, kind: "without", guard }],
    story: [...story, `the guard “${guard}” is switched off`],
  };
}

/** The index of the first event at or after a time, or the number of events if there is none. */
export function eventFrom({ trace: { events } }: Traced, time: number): number {
  const index = events.findIndex(({ at }) => at >= time);
  return index < 0 ? events.length : index;
}

/** The beginning of a run: its nodes and properties, and its first `steps` moves. */
function prefixAfterSteps(run: Traced, steps: number): Prefix {
  const { participants, schedule } = prefixOf(run, run.trace.events.length - 1);
  if (!Number.isInteger(steps) || steps > schedule.moves.length)
    throw new OptionError("at", steps, `a whole number of steps from 0 to ${schedule.moves.length}`);
  return { participants, schedule: { ...schedule, moves: schedule.moves.slice(0, steps) } };
}

const faultKinds = ["crash", "restart", "pause", "resume", "clock", "cut", "heal", "drop", "delay", "duplicate"];
const moveKinds = ["deliver", "timer", "restart", "crash", "drop", "duplicate", "wake"];

/** Validates a change's shape. Its nodes, messages and cuts are checked against the run when it is applied. */
function validateChange(change: RunChange, name: string): void {
  if (typeof change !== "object" || change === null) throw new OptionError(name, change, "an object");
  checkOneOf(`${name}.kind`, change.kind, [...faultKinds, "load", "latency", "play", "onward", "without", "wait"]);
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
    // The tag of `Possibilities` among the replies to the page.
    kind: "possible",
    atMs,
    nodes: run.nodes.map((name) => ({ name, condition: conditions.get(name) ?? "up" })),
    messages: underway.map(({ id, from, to, message, sentAt }) => {
      return {
        id,
        name: shortMessageLabel(message),
        text: `${shortMessageLabel(message)} · ${from} → ${to}`,
        from,
        to,
        sentAt,
      };
    }),
    cuts: cuts.flatMap((cut) => {
      // Two cuts of the same links in opposite directions are listed as one.
      const mirror = cuts.find((other) => isMirror(cut, other));
      if (mirror && mirror.id < cut.id) return [];
      return {
        id: cut.id,
        ids: mirror ? [cut.id, mirror.id] : [cut.id],
        ...describeCut(cut, mirror !== undefined, run.nodes.length),
      };
    }),
  };
}

/** Describes cut links in symbols (`text`: `A ‖ B C`) and as a phrase (`words`: `that isolates A`). */
function describeCut(
  { groups, links }: Moment["cuts"][number],
  bothWays: boolean,
  nodeCount: number,
): { readonly text: string; readonly words: string } {
  const side = (end: 0 | 1): readonly NodeId[] => [...new Set(links.map((link) => link[end]))];
  const sides = groups ?? [side(0), side(1)];
  const text = sides.map((group) => group.join(" ")).join(groups || bothWays ? " ‖ " : " → ");
  const [smallerSide = [], largerSide = []] = sides.toSorted((group, other) => group.length - other.length);
  if (!groups && !bothWays) return { text, words: `from ${list(side(0))} to ${list(side(1))}` };
  if (sides.length > 2) return { text, words: `into ${sides.length} groups` };
  if (largerSide.length === 1) return { text, words: `between ${smallerSide[0]} and ${largerSide[0]}` };
  const coversAllNodes = smallerSide.length + largerSide.length === nodeCount;
  return {
    text,
    words: coversAllNodes
      ? `that isolates ${list(smallerSide)}`
      : `that separates ${list(smallerSide)} from ${list(largerSide)}`,
  };
}

/** Whether it is too late to change the run. An idle run can still continue if a node can restart or resume. */
export function hasEnded(run: Run, atMs: Millis): boolean {
  const { trace, endedAtMs } = run;
  if (atMs <= endedAtMs) return false;
  if (trace.events.some(({ kind }) => kind === "violation" || kind === "fail")) return true;
  if (atMs > (run.options.untilMs ?? defaultUntilMs)) return true;
  // A run that ends at 0 ms stays changeable, since the reader could not go back to an earlier time.
  return endedAtMs > 0 && [...momentAt(trace, atMs).conditions.values()].every((condition) => condition === "up");
}

/** Every change that the page offers after an event, each lasting until the run's end. */
export function offeredChanges(run: Traced, event: number): readonly RunChange[] {
  if (!isSimulation(run)) {
    const prefix = prefixOf(run, event);
    const at = prefix.schedule.moves.length;
    return nextStep(prefix).moves.flatMap(({ move, impossible }) => (impossible ? [] : { at, kind: "play", move }));
  }
  const possibilities = possibilitiesAt(run, timeAfter(run.trace, event));
  if (hasEnded(run, possibilities.atMs)) return [];
  const { nodes } = run;
  const choices = [
    ...possibilities.nodes.flatMap(({ name, condition }) =>
      choicesOfNode(name, condition, othersThan(name, possibilities)),
    ),
    ...possibilities.messages.flatMap(({ id }) => choicesOfMessage(id)),
    ...nodes.slice(1).flatMap((_, gap) => choicesOfLinks(nodes.slice(0, gap + 1), nodes.slice(gap + 1))),
  ];
  const links = nodes.flatMap((node, index) =>
    nodes
      .slice(index + 1)
      .flatMap((other) => [cutOf([node], [other], true), cutOf([node], [other], false), cutOf([other], [node], false)]),
  );
  const repairs = possibilities.cuts.map(({ id }): Intervention => ({ kind: "heal", cut: id }));
  return [...choices.map(({ change }) => change), ...links, ...repairs].map((change) => ({
    at: possibilities.atMs,
    ...change,
  }));
}
