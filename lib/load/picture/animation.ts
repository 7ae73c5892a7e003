/**
 * `stageOf` prepares a run for drawing at one width: its layout, its scales, and the timetable of its dots. A dot is a
 * sampled request, and a `Leg` is its way to one machine and its stay there.
 * A simulated hop takes almost no time, but a drawn one must. So `legsOf` shifts a dot's times to make room for travel,
 * and keeps the length of each wait. The times stay true at the machine where the dot waits longest, or else at its
 * last one. It reaches the machines before that one early, and those after it late.
 */
import type { Millis } from "../../base/protocol";
import type { ServiceResult } from "../result";
import { lengthOf } from "./geometry";
import type { Way } from "./geometry";
import { greatest, queueOf, secondsOf, usersAt } from "./aggregate-results";
import { layoutOf } from "./layout";
import type { Box, Layout } from "./layout";
import type { ServiceModel } from "./model";
import { unpackDots } from "./request-sample";
import type { Dot, SampledRun, Visit } from "./request-sample";
import { wayBack, wayTo } from "./request-paths";
import type { Reply } from "./request-paths";

/** A visit and the way to it, with the times at which they are drawn. */
export interface Leg extends Visit {
  readonly box: Box;
  readonly way: Way;
  readonly leftMs: Millis;
  readonly look: Dot["look"];
  /** When its user gives up; Infinity if the user gets a reply. */
  readonly abandonedMs: Millis;
  /** From -1 to 1: how far it keeps from the middle of its lane. */
  readonly side: number;
  readonly isLast: boolean;
  /** Whether it goes to the database after a cache has failed to answer. */
  readonly isFallback: boolean;
  /** What returns from here to the user: a rejection, or the early reply for a job that the queue has taken. */
  readonly reply: { readonly kind: Reply; readonly way: Way; readonly leftMs: Millis } | undefined;
}

export interface AnimationStage extends SampledRun, Layout {
  /** The earlier design's run, unless this is it. */
  readonly before: ServiceResult | undefined;
  /** The runs that share their scales. */
  readonly compared: readonly ServiceResult[];
  /** Whether utilisation and capacity are written out, as they are for a run with a judge's `verdict`. */
  readonly hasMetrics: boolean;
  readonly usersPerDot: number;
  /** The users per second at the top of the chart. */
  readonly mostUsers: number;
  /** How many waiting jobs one mark in the queue stands for, so that the longest backlog fits. */
  readonly jobsPerMark: number;
  /** In the order of their arrival. */
  readonly legs: readonly Leg[];
}

/** Pixels per millisecond. */
export const speedOf = ({ flow }: Layout): number => (flow.isDown ? 0.34 : 0.5);

/** The second that is in progress at this time, or that ends with it. */
export const secondUpTo = (ms: Millis): number => Math.max(0, Math.ceil(ms / 1000) - 1);

const mostUsersOf = (runs: readonly ServiceResult[]): number =>
  Math.max(1, ...runs.flatMap((run) => secondsOf(run).map((second) => usersAt(run, "users", second))));

/** Arrivals are random, so a second may have up to about three standard deviations more than the mean. */
const withRandomPeaks = (perSecond: number): number => 10 * Math.ceil((perSecond + 3 * Math.sqrt(perSecond)) / 10);

const hasFailed = ({ ending }: Visit): boolean => ending === "lost" || ending === "rejected";

/** Whether a machine had answered when the request went on. */
const hasAnswered = (visit: Visit, next: Visit): boolean => !hasFailed(visit) && visit.endedMs <= next.arrivedMs;

function legsOf(layout: Layout, { visits, look, isAbandoned }: Dot, index: number, timeoutMs: Millis): readonly Leg[] {
  const boxes = visits.map(({ machine }) => layout.boxes.find((box) => box.machines.some(({ id }) => id === machine))!);
  let travelledMs = 0;
  const hops = visits.map((visit, step) => {
    const web = step > 0 ? boxes[0] : undefined;
    const through = web && hasAnswered(visits[step - 1]!, visit) ? boxes[step - 1] : undefined;
    const way = wayTo(layout, boxes[step]!, web, through);
    const travelMs = lengthOf(way) / speedOf(layout);
    travelledMs += travelMs;
    return { visit, web, way, travelMs, travelledMs, waitMs: visit.begunMs - visit.arrivedMs };
  });
  const waits = hops.filter(({ waitMs }) => waitMs >= 100);
  const onTime = greatest(waits, ({ waitMs }) => waitMs) ?? hops.at(-1)!;
  const isRejected = visits.at(-1)!.ending === "rejected";
  const isServed = !isAbandoned && !hasFailed(visits.at(-1)!);
  const replyStep = isRejected ? visits.length - 1 : boxes.findIndex(({ part }) => isServed && part === "queue");
  return hops.map((hop, step): Leg => {
    const { visit, web, way } = hop;
    const box = boxes[step]!;
    const isLast = step === hops.length - 1;
    // A lost call that is followed by another keeps its true times, so that it is drawn while its machine is down.
    const shiftMs = visit.ending === "lost" && !isLast ? 0 : hop.travelledMs - onTime.travelledMs;
    const isJob = box.part === "queue" || box.part === "workers";
    const kind = isRejected ? "rejected" : "received";
    const repliedMs = (isRejected ? visit.endedMs : visit.arrivedMs) + shiftMs;
    return {
      machine: visit.machine,
      ending: visit.ending,
      box,
      way,
      look,
      leftMs: visit.arrivedMs + shiftMs - hop.travelMs,
      arrivedMs: visit.arrivedMs + shiftMs,
      begunMs: visit.begunMs + shiftMs,
      endedMs: visit.endedMs + shiftMs,
      abandonedMs: isAbandoned && !isJob ? visits[0]!.arrivedMs + timeoutMs + shiftMs : Infinity,
      // Multiples of the golden ratio spread the dots evenly across the lane.
      side: 2 * ((index * 0.618_034) % 1) - 1,
      isLast,
      isFallback: box.part === "db" && boxes[step - 1]?.part === "cache" && hasFailed(visits[step - 1]!),
      reply: step === replyStep ? { kind, way: wayBack(layout, kind, box, web), leftMs: repliedMs } : undefined,
    };
  });
}

function jobsPerMarkIn({ boxes }: Layout, runs: readonly ServiceResult[]): number {
  const pile = boxes.find(({ part }) => part === "queue")?.pile;
  const longest = Math.max(1, ...runs.flatMap((run) => queueOf(run)?.waiting ?? []));
  return pile ? Math.ceil(longest / (pile.rows * pile.columns)) : 1;
}

/** @param isBefore whether to stage the model's earlier design */
export function stageOf(model: ServiceModel, width: number, isBefore = false): AnimationStage {
  const { result, sample } = isBefore ? { result: model.before!, sample: model.beforeSample } : model;
  const compared = model.before ? [model.before, model.result] : [result];
  const layout = layoutOf(result, compared, width);
  const legs = sample && unpackDots(sample).flatMap((dot, at) => legsOf(layout, dot, at, sample.timeoutMs));
  return {
    ...layout,
    result,
    sample,
    before: isBefore ? undefined : model.before,
    compared,
    hasMetrics: model.verdict !== undefined,
    usersPerDot: model.sample?.usersPerDot ?? Math.ceil(mostUsersOf(compared) / 50),
    mostUsers: Math.max(mostUsersOf(compared), model.scaleUpTo ? withRandomPeaks(model.scaleUpTo) : 0),
    jobsPerMark: jobsPerMarkIn(layout, compared),
    legs: legs?.toSorted((one, other) => one.arrivedMs - other.arrivedMs) ?? [],
  };
}
