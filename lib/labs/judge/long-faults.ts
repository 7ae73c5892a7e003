/**
 * Long faults follow what the answer does: each begins at one message of a recorded run, and outlasts the answer's
 * timeouts. To keep that cheap, all nodes are paused for most of the time. Clocks run on during a pause and timers come
 * due, so timeouts and expiries of any length take effect, while the seconds in between use up bounded retries.
 */
import { exp, log } from "../../math";
import type { Millis, NodeId } from "../../protocol";
import { crash, createRandom, cutLinks, holdLinks, linkFault, pause } from "../../sim";
import type { Random } from "../../sim";
import type { TimedFault } from "../../sim/live-run";
import type { LabDraw, LabLongFaults } from "../scene";
import type { MessageGroups, RecordedMessage } from "./message-groups";

type Kind = LabLongFaults["kinds"][number];
export const longFaultKinds: readonly Kind[] = ["cut", "hold", "late", "crash"];

/** One long fault, as plain data. */
export interface LongFault {
  readonly kind: Kind;
  /** The message at which the fault begins. */
  readonly message: Omit<RecordedMessage, "servers">;
  /** The senders and receivers of the links that a `cut` cuts. */
  readonly links: readonly [from: readonly NodeId[], to: readonly NodeId[]];
  /** A `cut` also cuts the opposite direction; a `crash` also makes the message late. */
  readonly isDouble: boolean;
  /** No node is paused before this time. */
  readonly pausesFromMs: Millis;
  /** For how many seconds the nodes run from then on, until the fault ends. */
  readonly seconds: number;
  readonly pauseMs: Millis;
  /** Whether a pause comes before each of the seconds, or only before the last two. */
  readonly pausesOften: boolean;
  /** Whether the fault ends right after another pause, before any new message can renew what has expired. */
  readonly endsAfterPause: boolean;
}

export const recordedMsOf = ({ recordedMs = 2000 }: LabLongFaults): Millis => recordedMs;

const pauseRangeMs = [3000, 1_200_000] as const;
/** Longer timers are not waited for, since times must stay exact to a hundredth of a millisecond. */
const maxPauseMs = 86_400_000;
/** Only the messages of this first period are held, or they would all be released as one flood. */
const holdingMs = 300;

/** A heavy tail: each order of magnitude in the range is equally likely. */
const logUniform = (random: Random, min: number, max: number): number =>
  Math.round(exp(random.between(log(min), log(max))));

/** The runs take the groups in turn, first with the first kind of fault, then with the second, and so on. */
export const turnsOf = ({ kinds }: LabLongFaults, groups: MessageGroups) =>
  kinds.flatMap((kind) =>
    createRandom(1, kind)
      .shuffled(groups.all)
      .filter(([first]) => kind !== "crash" || first!.servers.includes(first!.from))
      .map((group) => ({ kind, group })),
  );

/**
 * The fault of a trial's run. Undefined if no recorded message can have any of the faults.
 * @param index the run's place in its trial, from 0
 */
export function planLongFault(
  options: LabLongFaults,
  groups: MessageGroups,
  index: number,
  seed: number,
): LongFault | undefined {
  const { secondsMax = 20 } = options;
  const turns = turnsOf(options, groups);
  if (turns.length === 0) return undefined;
  const { kind, group } = turns[index % turns.length]!;
  const random = createRandom(seed, "long fault");
  const { servers, ...message } = random.pick(group);
  const { longestTimerMs } = groups;
  return {
    kind,
    message,
    links: linksAround(message, servers, random),
    isDouble: random.chance(0.5),
    pausesFromMs: Math.max(recordedMsOf(options), Math.ceil(message.atMs) + 2 * holdingMs),
    // A cut has to outlast a bounded number of retries. The other faults need long pauses, but few seconds.
    seconds: Math.max(2, kind === "cut" ? logUniform(random, 0.6 * secondsMax, secondsMax) : tail(random, secondsMax)),
    pauseMs: Math.min(maxPauseMs, Math.max(Math.ceil(1.1 * longestTimerMs), logUniform(random, ...pauseRangeMs))),
    pausesOften: random.chance(0.5) || longestTimerMs > 1000,
    endsAfterPause: random.chance(0.5),
  };
}

/** Mostly 2 to 5 seconds, and sometimes up to the maximum. */
const tail = (random: Random, secondsMax: number): number => Math.min(secondsMax, Math.round(2 / (1 - random.next())));

/**
 * The links to cut. A client or a service is cut off from all servers, or another server would do the work. Between
 * servers, it is the message's own link, or all links of one of its ends.
 */
function linksAround(
  { from, to }: LongFault["message"],
  servers: readonly NodeId[],
  random: Random,
): LongFault["links"] {
  if (!servers.includes(to)) return [servers, [to]];
  if (!servers.includes(from)) return [[from], servers];
  const others = (node: NodeId): readonly NodeId[] => servers.filter((server) => server !== node);
  return random.pick<LongFault["links"]>([
    [[from], [to]],
    [[from], others(from)],
    [others(to), [to]],
  ]);
}

type Timeline = NonNullable<LabDraw["longFault"]> & { readonly pausesAtMs: readonly Millis[] };

/** When the nodes run and pause, and when the fault ends. */
export function timelineOf({ pausesFromMs, seconds, pauseMs, pausesOften, endsAfterPause }: LongFault): Timeline {
  const [secondsAtMs, pausesAtMs]: [Millis[], Millis[]] = [[], []];
  let nowMs = pausesFromMs;
  for (let left = seconds; left >= 0; left--, nowMs += 1000) {
    if (pauseMs > 0 && (left === 0 ? endsAfterPause : pausesOften || left === 2)) {
      pausesAtMs.push(nowMs);
      nowMs += pauseMs;
    }
    secondsAtMs.push(nowMs);
  }
  return { secondsAtMs, pausesAtMs, endsAtMs: secondsAtMs.at(-1)! + 0.5 };
}

/** The simulator's faults that make up a long fault in a run of these nodes. */
export function faultsOf(fault: LongFault, nodes: readonly NodeId[]): readonly TimedFault[] {
  const { kind, message, links, isDouble, pauseMs } = fault;
  const { from, to, atMs } = message;
  const { pausesAtMs, endsAtMs } = timelineOf(fault);
  const when = { atMs, healAtMs: endsAtMs };
  // The message's retries get through, which makes it a late copy.
  const late = linkFault(from, to, { atMs, untilMs: atMs + 0.001, latencyMs: endsAtMs - atMs });
  const byKind = {
    cut: [cutLinks(links[0], links[1], when), ...(isDouble ? [cutLinks(links[1], links[0], when)] : [])],
    hold: [
      holdLinks([from], [to], when),
      cutLinks([from], [to], { atMs: atMs + holdingMs, healAtMs: endsAtMs - 0.25 }),
    ],
    late: [late],
    crash: [crash(from, { atMs: atMs + 0.001, restartAtMs: endsAtMs }), ...(isDouble ? [late] : [])],
  };
  const running = nodes.filter((node) => kind !== "crash" || node !== from);
  const pauses = pausesAtMs.flatMap((fromMs) =>
    running.map((node) => pause(node, { atMs: fromMs, untilMs: fromMs + pauseMs })),
  );
  return [...byKind[kind], ...pauses];
}

/** The same fault with fewer seconds, shortest first. */
export const withFewerSeconds = (fault: LongFault): readonly LongFault[] =>
  [2, 4, 8, 16].filter((seconds) => seconds < fault.seconds).map((seconds) => ({ ...fault, seconds }));

/** The same fault with shorter pauses, shortest first. */
export const withShorterPauses = (fault: LongFault): readonly LongFault[] =>
  [0, 5000, 20_000, 100_000].filter((pauseMs) => pauseMs < fault.pauseMs).map((pauseMs) => ({ ...fault, pauseMs }));

const durationText = (ms: Millis): string =>
  ms < 180_000 ? `${Math.round(ms / 1000)} s` : `${Math.round(ms / 60_000)} min`;

/** For example `when A sends release to stock, the links A, B → stock are cut for 8 s`. */
export function longFaultText(fault: LongFault): string {
  const { kind, message, links, isDouble, pauseMs } = fault;
  const { endsAtMs, pausesAtMs } = timelineOf(fault);
  const what = {
    cut: `the links ${links[0].join(", ")} ${isDouble ? "↔" : "→"} ${links[1].join(", ")} are cut`,
    hold: "that link is blocked",
    late: "that message is delayed",
    crash: `${isDouble ? "that message is delayed and " : ""}${message.from} is down`,
  }[kind];
  const pauses =
    pausesAtMs.length === 0 ? "" : `, with all nodes paused for ${durationText(pausesAtMs.length * pauseMs)} of it`;
  const start = `when ${message.from} sends ${message.kind} to ${message.to}`;
  return `${start}, ${what} for ${durationText(endsAtMs - message.atMs)}${pauses}`;
}
