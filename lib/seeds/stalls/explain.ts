/** Describes a stalled run: which steps repeat, and each node's final state. It names no cause. */
import type { Millis, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import { briefData } from "../../trace/brief";
import type { Participants } from "../participants";
import { nodeOf } from "../schedule";
import type { Move, Schedule } from "../schedule";
import { numberedLines, DescribedReplay, wrapped } from "../described-replay";
import type { StepDescription } from "../described-replay";
import type { Stall } from "./shrink-stall";

/** A step of the calm. */
interface CalmStep {
  readonly number: number;
  readonly move: Move;
  readonly description: StepDescription;
  /** Steps of one shape begin and end in the same roles, and take and send the same kinds of messages, at any node. */
  readonly shape: string;
  readonly isAtClient: boolean;
}

/** The maximum numbers of one-off steps and of repeating steps that are shown. */
const singleMax = 14;
const repeatedMax = 8;
/** A step counts as repeating from this many occurrences. */
const oftenMin = 4;

/**
 * @param schedule the whole run, the calm included
 * @returns a sentence, and the lines that describe the calm
 */
export function explainStall(
  participants: Participants,
  schedule: Schedule,
  stall: Stall,
  withinMs: Millis,
): { readonly sentence: string; readonly lines: readonly string[] } {
  const described = new DescribedReplay(participants, schedule, "states");
  const steps = schedule.moves.map((move, index) => stepOf(described, move, index + 1)).slice(stall.lines.length);
  const handled = steps.filter(({ move }) => move.kind !== "drop");
  const shapes = groupsOf(handled, ({ shape }) => shape);
  const halfway = (stall.lines.length + schedule.moves.length) / 2;
  const repeated = shapes.filter((group) => group.length >= oftenMin && group.at(-1)!.number > halfway);
  // A repeating step often changes the state only the first time, so show that occurrence too.
  const single = shapes
    .toSorted((one, other) => one.length - other.length)
    .flatMap((group) => (!repeated.includes(group) ? group : group.slice(0, 1).filter(isNews)));
  const seen =
    repeated.length > 0 ? "the same steps repeat" : silence(described, handled.at(-1)?.number ?? stall.lines.length);
  const digits = String(schedule.moves.length).length;
  const lines = [
    ...wrapped(calmText(stall), "  ", "  "),
    ...singleLines(single, digits),
    ...repeatedLines(repeated, digits),
    ...endLines(described),
  ];
  return { sentence: `${stall.missing} for ${duration(withinMs)}: ${seen}`, lines };
}

function stepOf(described: DescribedReplay, move: Move, number: number): CalmStep {
  const { replay, views } = described;
  const node = nodeOf(move);
  const from = replay.events.length;
  const sent = "nth" in move ? replay.inFlight.find(move) : undefined;
  const role = views.get(node)?.role;
  const description = described.play(move)!;
  const input = move.kind === "timer" ? `its timer ${move.timer}` : sent ? kindOf(sent.message) : move.kind;
  const kinds = replay.events.slice(from).flatMap((one) => (one.kind === "send" ? [kindOf(one.message)] : []));
  const sends = [...new Set(kinds)];
  // Distinguish a refusal from an acceptance, and truncating a log from appending to it.
  const marks = [...new Set(description.line.match(/\w+=(?:true|false)\b|\w+ (?:loses|ends in) /g))];
  const shape = JSON.stringify([role, views.get(node)?.role, input, sends, marks, move.kind === "restart" && node]);
  return { number, move, description, shape, isAtClient: described.isClient(node) };
}

function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly (readonly Item[])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(item);
  }
  return [...groups.values()];
}

/** The most common steps; those of clients last, because a client that waits always repeats itself. */
function commonestFirst(repeated: readonly (readonly CalmStep[])[]): readonly (readonly CalmStep[])[] {
  const isAtClient = (group: readonly CalmStep[]): number => Number(group.at(-1)!.isAtClient);
  return repeated.toSorted((one, other) => isAtClient(one) - isAtClient(other) || other.length - one.length);
}

function silence({ replay }: DescribedReplay, last: number): string {
  const isSet = replay.participants.nodes.some((node) => replay.timersOf(node).length > 0 || replay.timeoutOf(node));
  return `nothing happens${last > 0 ? ` after step ${last}` : ""}: no message is on its way, and no timer ${isSet ? "fires in time" : "is set"}`;
}

function calmText({ calm, lines }: Stall): string {
  if (!calm) return "Here the faults end.";
  const cut = calm.cut.map(([from, to]) => `${from}→${to}`);
  const lasting = cut.length > 0 ? ` Only these links stay cut: ${briefData(cut, 200).replaceAll('"', "")}.` : "";
  return `${lines.length > 0 ? "From here on there" : "There"} are no faults: every message arrives, and every timer fires on time.${lasting} Only some steps are shown.`;
}

function isNews({ description, move }: CalmStep): boolean {
  return (
    description.changes.length > 0 ||
    move.kind === "restart" ||
    description.effects.some((effect) => effect.startsWith("saves"))
  );
}

/** @param steps rarest first; if there are many, only those that change something are shown */
function singleLines(steps: readonly CalmStep[], digits: number): readonly string[] {
  const news = steps.filter((step) => steps.length <= singleMax / 2 || isNews(step));
  const shown = news.slice(0, singleMax).toSorted((one, other) => one.number - other.number);
  return shown.flatMap(({ description, number }) => numberedLines(description, number, digits));
}

/** The last step of each shape that repeats. */
function repeatedLines(repeated: readonly (readonly CalmStep[])[], digits: number): readonly string[] {
  if (repeated.length === 0) return [];
  const shown = commonestFirst(repeated).slice(0, repeatedMax);
  const lines = shown
    .toSorted((one, other) => one.at(-1)!.number - other.at(-1)!.number)
    .flatMap((group) => {
      const { description, number } = group.at(-1)!;
      const nodes = [...new Set(group.map(({ move }) => nodeOf(move)))];
      const where =
        nodes.length === 1 ? "" : nodes.length > 4 ? ` at ${nodes.length} nodes` : ` at ${nodes.toSorted().join(", ")}`;
      const count = `[${group.length} times${where}] `;
      const line = count + [description.event, ...description.changes, ...description.effects].join(", ");
      return numberedLines({ ...description, heading: count + description.event, line }, number, digits);
    });
  const rest = repeated.length - shown.length;
  return [
    "  These steps repeat (the last of each is shown):",
    ...lines,
    ...(rest > 0 ? [`  (${rest} other kinds of step repeat too.)`] : []),
  ];
}

function endLines(described: DescribedReplay): readonly string[] {
  const { replay } = described;
  const nodes = replay.world.nodes.filter((node) => !described.isClient(node));
  const lines = nodes.slice(0, 5).flatMap((node) => wrapped(endText(described, node), "    "));
  return ["  At the end:", ...lines, ...(nodes.length > 5 ? [`    (and ${nodes.length - 5} more nodes)`] : [])];
}

function endText({ replay, views, states }: DescribedReplay, node: NodeId): string {
  if (!replay.isUp(node)) return `${node} is down`;
  const { role, fields = {} } = views.get(node) ?? {};
  const timers = replay.timersOf(node);
  const set = timers.length === 0 ? "no timer" : `timer ${timers.join(" and ")}`;
  return `${node} (${role === undefined ? "" : `${role}, `}${set}): ${briefData(states.get(node) ?? fields, 330)}`;
}

function duration(ms: Millis): string {
  return ms >= 1000 ? `${Math.round(ms / 100) / 10} s` : `${Math.round(ms)} ms`;
}
