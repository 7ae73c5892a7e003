/** The end of a run that stalls or floods: which steps repeat, and the servers' final states. It names no cause. */
import type { Data, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import { briefData } from "../../trace/brief";
import type { StoryEnding } from "../evidence";
import type { Frames } from "./frames";
import type { RunStep } from "./steps";
import { fieldsOf } from "./story";

const repeatsMax = 5;
const statesMax = 3;
/** A step counts as repeating from this many occurrences on. */
const timesMin = 3;

/** Steps of one shape at one node. */
interface Repeat {
  readonly first: RunStep;
  readonly last: RunStep;
  readonly times: number;
}

const isServerStep = ({ isAtServer, kind }: RunStep): boolean => isAtServer && kind !== "lose" && kind !== "duplicate";

/** Finds the steps that repeat after the last progress. @param nodes the nodes to prefer */
export function repeatsOf(
  steps: readonly RunStep[],
  lastProgress: number | undefined,
  nodes: readonly NodeId[],
): readonly Repeat[] {
  const atServers = steps.filter(isServerStep);
  const groups = new Map<string, Repeat>();
  for (const last of atServers.filter(({ number }) => number > (lastProgress ?? 0))) {
    const key = `${last.node} ${last.sentIn?.isAtServer === true ? last.from : ""} ${shapeOf(last)}`;
    groups.set(key, { first: groups.get(key)?.first ?? last, last, times: (groups.get(key)?.times ?? 0) + 1 });
  }
  const matters = ({ node, from = "" }: RunStep): number => Number(nodes.includes(node)) + Number(nodes.includes(from));
  const halfway = ((lastProgress ?? 0) + (steps.at(-1)?.number ?? 0)) / 2;
  return [...groups.values()]
    .filter(({ times, last }) => times >= timesMin && last.number > halfway)
    .toSorted((one, other) => matters(other.last) - matters(one.last) || other.times - one.times)
    .filter(({ last }, place, all) => all.findIndex((other) => shapeOf(other.last) === shapeOf(last)) === place)
    .slice(0, repeatsMax);
}

/**
 * The steps in which the two main repeats begin, and in which a node last changed its per-peer state for a repeat's
 * sender.
 */
export function originsOfRepeats(steps: readonly RunStep[], repeats: readonly Repeat[]): ReadonlySet<RunStep> {
  const halfway = steps.at(-1)!.number / 2;
  const frozen = repeats.flatMap(({ last: { node, from = "", after } }) =>
    Object.keys(fieldsOf(after)).flatMap((field) => {
      const valueIn = (state: Data): Data | undefined => fieldsOf(fieldsOf(state)[field] ?? null)[from];
      if (valueIn(after) === undefined) return [];
      return steps.findLast((step) => step.node === node && valueIn(step.before) !== valueIn(step.after)) ?? [];
    }),
  );
  return new Set([
    ...repeats.slice(0, 2).map(({ first }) => first),
    ...frozen.filter(({ number }) => number > 0 && number < halfway),
  ]);
}

export function endingOf(
  steps: readonly RunStep[],
  found: readonly Repeat[],
  nodes: readonly NodeId[],
  frames: Frames,
): StoryEnding {
  const atServers = steps.filter(isServerStep);
  const repeats = found
    .toSorted((one, other) => one.last.number - other.last.number)
    .map(({ last, times }) => ({ ...frames.of(last, [], "repeating"), times }));
  const states = [
    ...new Set([...nodes, ...found.map(({ last }) => last.node), ...atServers.map(({ node }) => node)]),
  ].flatMap((node) => {
    const own = atServers.filter((step) => step.node === node);
    return own.length === 0 ? [] : { node, text: stateText(own) };
  });
  return { repeats, states: states.slice(0, statesMax) };
}

/**
 * Steps of one shape take and send the same kinds of messages. Flags count, so a refusal differs from an acceptance.
 */
function shapeOf({ first, message, sent }: RunStep): string {
  const shape = (data: Data): string =>
    `${kindOf(data)} ${Object.values(fieldsOf(data))
      .filter((value) => typeof value === "boolean")
      .join()}`;
  const input = first.kind === "timer" ? first.timer.replaceAll(/\d+/g, "") : `${first.kind} ${shape(message)}`;
  return [input, ...new Set(sent.map((one) => shape(one.message)))].join();
}

function stateText(steps: readonly RunStep[]): string {
  const last = steps.at(-1)!;
  if (last.kind === "crash" || last.effectsKept !== undefined) return "is down";
  const timers = new Set<string>();
  for (const { first, effects } of steps) {
    if (first.kind === "start") timers.clear();
    if (first.kind === "timer") timers.delete(first.timer);
    for (const effect of effects) {
      if (effect.kind === "setTimer") timers.add(effect.timer);
      if (effect.kind === "cancelTimer") timers.delete(effect.timer);
    }
  }
  const set = timers.size === 0 ? "no timer" : `the timers ${briefData([...timers], 80)}`;
  return `has ${set} and the state ${briefData(last.after, 300)}`;
}
