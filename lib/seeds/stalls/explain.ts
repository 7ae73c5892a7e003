/** Why nothing more happens: which timer never fires, which exchange repeats without effect, and where each node is. */
import type { Millis, NodeId, NodeView } from "../../protocol";
import { kindOf } from "../../step";
import { briefData } from "../../trace/brief";
import type { Participants } from "../participants";
import { nodeOf } from "../schedule";
import type { Move, Schedule } from "../schedule";
import { numberedLines, Teller, wrapped } from "../teller";
import type { ToldStep } from "../teller";
import type { Stall } from "./shrink-stall";

/** A step of the calm. */
interface CalmStep {
  readonly number: number;
  readonly move: Move;
  readonly told: ToldStep;
  /** What set it off: `Ask from ann`, or `its timer beat`. */
  readonly cause: string;
  /** The kinds of messages that it sends. */
  readonly sends: readonly string[];
  /** Steps of one shape have the same node and cause, and send the same kinds of messages. */
  readonly shape: string;
  /** The timers that were running, and that it set again. */
  readonly resets: readonly string[];
  readonly isFromLeader: boolean;
}

/** So many steps that happen once are told, and so many that repeat. */
const singleMax = 14;
const repeatedMax = 10;
/** What happens so often repeats. */
const oftenMin = 4;
const leaders = new Set(["leader", "coordinator", "primary", "master", "sequencer"]);

/**
 * @param schedule the whole run, the calm included
 * @returns a sentence, and the lines that tell the calm
 */
export function explainStall(
  participants: Participants,
  schedule: Schedule,
  stall: Stall,
  withinMs: Millis,
): { readonly sentence: string; readonly lines: readonly string[] } {
  const teller = new Teller(participants, schedule);
  const steps = schedule.moves.map((move, index) => stepOf(teller, move, index + 1)).slice(stall.lines.length);
  const handled = steps.filter(({ move }) => move.kind !== "drop");
  const shapes = groupsOf(handled, ({ shape }) => shape);
  const repeated = shapes.filter((group) => group.length >= oftenMin);
  const single = shapes.filter((group) => group.length < oftenMin).flat();
  const starved = starvedTimers(handled);
  const cause = starved[0] ?? repetition(repeated) ?? silence(teller, handled.at(-1)?.number ?? stall.lines.length);
  const digits = String(schedule.moves.length).length;
  const lines = [
    ...wrapped(calmText(stall), "  ", "  "),
    ...singleLines(single, digits),
    ...repeatedLines(repeated, digits),
    ...starved.slice(1).flatMap((text) => wrapped(`${text}.`, "  ")),
    ...endLines(teller),
  ];
  return { sentence: `${stall.missing} for ${duration(withinMs)}: ${cause}`, lines };
}

function stepOf(teller: Teller, move: Move, number: number): CalmStep {
  const { replay, views } = teller;
  const node = nodeOf(move);
  const before = new Map(replay.setTimersOf(node));
  const from = replay.events.length;
  const sent = "nth" in move ? replay.inFlight.find(move) : undefined;
  const isFromLeader = sent !== undefined && leaders.has(views.get(sent.from)?.role ?? "");
  const told = teller.play(move)!;
  const cause = sent
    ? `${kindOf(sent.message)} from ${sent.from}`
    : move.kind === "timer"
      ? `its timer ${move.timer}`
      : move.kind;
  const kinds = replay.events.slice(from).flatMap((one) => (one.kind === "send" ? [kindOf(one.message)] : []));
  const sends = [...new Set(kinds)];
  const resets = [...replay.setTimersOf(node)]
    .filter(([timer, set]) => before.has(timer) && before.get(timer) !== set)
    .map(([timer]) => timer);
  const shape = JSON.stringify([node, cause, sends]);
  return { number, move, told, cause, sends, shape, resets, isFromLeader };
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

/** Timers that are set again and again and never fire. One that a leader's messages keep from firing is meant not to. */
function starvedTimers(steps: readonly CalmStep[]): readonly string[] {
  const resets = steps.flatMap((step) => step.resets.map((timer) => ({ step, timer, node: nodeOf(step.move) })));
  const fired = new Set(steps.flatMap(({ move }) => (move.kind === "timer" ? [`${move.node} ${move.timer}`] : [])));
  return groupsOf(resets, ({ node, timer }) => `${node} ${timer}`)
    .filter((group) => group.length >= oftenMin && !fired.has(`${group[0]!.node} ${group[0]!.timer}`))
    .filter((group) => group.filter(({ step }) => step.isFromLeader).length < oftenMin)
    .toSorted((one, other) => other.length - one.length)
    .slice(0, 5)
    .map((group) => {
      const causes = groupsOf(group, ({ step }) => step.cause).toSorted((one, other) => other.length - one.length);
      const named = causes.slice(0, 4).map((each) => `${each[0]!.step.cause} (${each.length})`);
      const by = [...named, ...(causes.length > 4 ? ["others"] : [])].join(", ");
      return `${group[0]!.node}'s timer ${group[0]!.timer} never fires, because it is reset ${group.length} times, by ${by}`;
    });
}

/** The message that arrives most often in vain; one that says the same each time comes first. */
function repetition(repeated: readonly (readonly CalmStep[])[]): string | undefined {
  const arrivals = repeated.filter((group) => group[0]!.move.kind === "deliver");
  const [most] = (arrivals.length > 0 ? arrivals : repeated).toSorted((one, other) => other.length - one.length);
  if (!most) return undefined;
  const { move, cause, sends } = most[0]!;
  const step = move.kind === "deliver" ? `receives ${cause}` : `handles ${cause}`;
  return `the same steps repeat (${nodeOf(move)} ${step}${sends.length > 0 ? ` and sends ${sends.join(" and ")},` : ""} ${most.length} times)`;
}

function silence({ replay }: Teller, last: number): string {
  const isSet = replay.participants.nodes.some((node) => replay.timersOf(node).length > 0 || replay.timeoutOf(node));
  return `nothing happens${last > 0 ? ` after step ${last}` : ""}: no message is on its way, and no timer ${isSet ? "fires in time" : "is set"}`;
}

function calmText({ calm, lines }: Stall): string {
  if (!calm) return "Here the faults end.";
  const cut = calm.cut.map(([from, to]) => `${from}→${to}`);
  const lasting = cut.length > 0 ? ` Only these links stay cut: ${briefData(cut, 200).replaceAll('"', "")}.` : "";
  return `${lines.length > 0 ? "From here on there" : "There"} are no faults: every message arrives, and every timer fires on time.${lasting}`;
}

/** Where not all can be told, those that change something: the first of them, and the last. */
function singleLines(steps: readonly CalmStep[], digits: number): readonly string[] {
  const byNumber = (one: CalmStep, other: CalmStep): number => one.number - other.number;
  const isNews = ({ told, move }: CalmStep): boolean =>
    told.changes.length > 0 || move.kind === "restart" || told.effects.some((effect) => effect.startsWith("saves"));
  const news = steps.filter((step) => steps.length <= singleMax || isNews(step)).toSorted(byNumber);
  const shown = news.toSpliced(singleMax / 2, news.length - singleMax);
  const rest = steps.length - shown.length;
  return [
    ...shown.flatMap(({ told, number }) => numberedLines(told, number, digits)),
    ...(rest > 0 ? [`  (${rest} other steps that do not repeat are not shown.)`] : []),
  ];
}

/** The last step of each shape that repeats. */
function repeatedLines(repeated: readonly (readonly CalmStep[])[], digits: number): readonly string[] {
  if (repeated.length === 0) return [];
  const shown = repeated.toSorted((one, other) => other.length - one.length).slice(0, repeatedMax);
  const lines = shown
    .toSorted((one, other) => one.at(-1)!.number - other.at(-1)!.number)
    .flatMap((group) => {
      const { told, number } = group.at(-1)!;
      const same = group.filter(
        (step) => step.told.event === told.event && step.told.effects.join() === told.effects.join(),
      );
      const count = `[${group.length} times${same.length === group.length ? ", always the same" : ""}] `;
      const line = count + [told.event, ...told.changes, ...told.effects].join(", ");
      return numberedLines({ ...told, heading: count + told.event, line }, number, digits);
    });
  const rest = repeated.length - shown.length;
  return [
    "  These steps repeat (the last of each is shown):",
    ...lines,
    ...(rest > 0 ? [`  (${rest} others repeat less often.)`] : []),
  ];
}

function endLines({ replay, views }: Teller): readonly string[] {
  const clients = new Set(replay.history.map(({ client }) => client));
  const { protocols } = replay.participants;
  const hasView = (node: NodeId): boolean => protocols[node]?.view !== undefined;
  const nodes = replay.world.nodes.filter((node) =>
    replay.world.nodes.some(hasView) ? hasView(node) : !clients.has(node),
  );
  const lines = nodes.slice(0, 7).flatMap((node) => {
    const timers = replay.timersOf(node);
    const set = timers.length === 0 ? "no timer is set" : `timers: ${timers.join(", ")}`;
    return wrapped(
      replay.isUp(node) ? `${node}: ${[...viewText(views.get(node)), set].join("; ")}` : `${node} is down`,
      "    ",
    );
  });
  return lines.length === 0 ? [] : ["  At the end:", ...lines];
}

function viewText({ role, fields = {} }: NodeView = {}): readonly string[] {
  return [
    ...(role === undefined ? [] : [role]),
    ...(Object.keys(fields).length > 0 ? [briefData(fields, 200).slice(1, -1)] : []),
  ];
}

function duration(ms: Millis): string {
  return ms >= 1000 ? `${Math.round(ms / 100) / 10} s` : `${Math.round(ms)} ms`;
}
