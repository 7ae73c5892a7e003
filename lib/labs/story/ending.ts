/** The end of a run that stalls or floods: which steps repeat, and where the servers are. It names no cause. */
import type { Data, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import { briefData } from "../../trace/brief";
import type { StoryEnding } from "../evidence";
import type { Frames } from "./frames";
import type { RunStep } from "./steps";
import { fieldsOf } from "./story";

const repeatsMax = 5;
const statesMax = 3;
/** A step that happens this often repeats. */
const timesMin = 3;

/** @param nodes those that matter most */
export function endingOf(
  steps: readonly RunStep[],
  lastProgress: number | undefined,
  nodes: readonly NodeId[],
  frames: Frames,
): StoryEnding {
  const atServers = steps.filter(({ isAtServer, kind }) => isAtServer && kind !== "lose" && kind !== "duplicate");
  const groups = new Map<string, { readonly last: RunStep; readonly times: number }>();
  for (const last of atServers.filter(({ number }) => number > (lastProgress ?? 0))) {
    const key = `${last.node} ${last.sentIn?.isAtServer === true ? last.from : ""} ${shapeOf(last)}`;
    groups.set(key, { last, times: (groups.get(key)?.times ?? 0) + 1 });
  }
  const matters = ({ node, from = "" }: RunStep): number => Number(nodes.includes(node)) + Number(nodes.includes(from));
  const halfway = ((lastProgress ?? 0) + (steps.at(-1)?.number ?? 0)) / 2;
  const repeats = [...groups.values()]
    .filter(({ times, last }) => times >= timesMin && last.number > halfway)
    .toSorted((one, other) => matters(other.last) - matters(one.last) || other.times - one.times)
    .filter(({ last }, place, all) => all.findIndex((other) => shapeOf(other.last) === shapeOf(last)) === place)
    .slice(0, repeatsMax)
    .toSorted((one, other) => one.last.number - other.last.number)
    .map(({ last, times }) => ({ ...frames.of(last, [], "repeating"), times }));
  const states = [...new Set([...nodes, ...atServers.map(({ node }) => node)])].flatMap((node) => {
    const own = atServers.filter((step) => step.node === node);
    return own.length === 0 ? [] : { node, text: stateText(own) };
  });
  return { ...(lastProgress !== undefined && { lastProgress }), repeats, states: states.slice(0, statesMax) };
}

/** Steps of one shape take and send the same kinds of messages. Flags count, so a refusal differs from an acceptance. */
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
