/** The arrows between the boxes. Each is as wide as its traffic, so a still frame shows where the requests go. */
import { element } from "../../draw/element";
import type { Shape } from "../../draw/element";
import { tenth } from "../../draw/round";
import type { Colour } from "../../draw/theme";
import type { Caller } from "../result";
import { clamp } from "./geometry";
import type { Way } from "./geometry";
import { callsAt, isTakingJobs, sumOf, totalAt } from "./aggregate-results";
import type { Box, Region } from "./layout";
import { arrowHead, line, polyline } from "./shapes";
import type { AnimationStage } from "./animation";
import { besideAndBack, crossing, edgeDistance, wayBack } from "./request-paths";

/** The callers whose calls arrive on a box's `lane`. Those of "workers" and "primary" have arrows of their own. */
const onLanes: readonly Caller[] = ["users", "overseas users", "web", "overseas web", "queue"];

/** The calls to these boxes, without those that update a cache or that are sent again. */
function trafficAt(boxes: readonly Box[], second: number, callers = onLanes): number {
  const machines = boxes.flatMap((box) => box.machines);
  const among = (series: "updatesFrom" | "resentFrom"): number =>
    sumOf(machines, (machine) => sumOf(callers, (caller) => machine[series]?.[caller]?.[second] ?? 0));
  return Math.max(0, callsAt(machines, second, callers) - among("updatesFrom") - among("resentFrom"));
}

/** The requests that a web server passes on, or that a cache answers with a miss. */
function onwardAt(box: Box, second: number): number {
  const { machines, part } = box;
  const arrived = trafficAt([box], second);
  if (part === "cache") return sumOf(machines, ({ cache }) => cache!.misses[second]!);
  if (machines.every(({ state }) => state[second] === "down")) return 0;
  const growth = totalAt(machines, "waiting", second) - (second > 0 ? totalAt(machines, "waiting", second - 1) : 0);
  return Math.max(0, arrived - totalAt(machines, "refused", second) - growth);
}

/** An arrow's shaft, from 1.6 to 20 pixels wide by its dots per second. It is dashed if it has no traffic. */
function road({ usersPerDot }: AnimationStage, way: Way, perSecond: number): Shape {
  const width = tenth(clamp((0.36 * perSecond) / usersPerDot, 1.6, 20));
  return line(polyline(way), "soft", { "stroke-width": width, "stroke-dasharray": perSecond > 0 ? undefined : "4 4" });
}

function roadsOf(stage: AnimationStage, region: Region, second: number): readonly Shape[] {
  const boxes = stage.boxes.filter((box) => box.region === region);
  const databases = boxes.filter(({ part }) => part === "db");
  const misses = sumOf(boxes, (box) => (box.part === "cache" ? onwardAt(box, second) : 0));
  const leadsOn = ({ part, onward }: Box): boolean =>
    onward.length > 0 && (part === "cache" ? databases.length > 0 : stage.boxes.length > 1);
  // A busy worker may take no new job for a whole second, but it is in use.
  const leastAt = ({ part, machines }: Box): number => (part === "workers" ? totalAt(machines, "busy", second) : 0);
  const other = stage.regions.find((one) => one !== region);
  const fromAfar = trafficAt(boxes, second, [region.isOverseas ? "web" : "overseas web"]);
  return [
    ...boxes.map((box) => road(stage, box.lane, Math.max(leastAt(box), trafficAt([box], second)))),
    ...boxes.filter(leadsOn).map((box) => road(stage, box.onward, onwardAt(box, second))),
    ...(databases.length > 0 ? [road(stage, region.trunk, trafficAt(databases, second) - misses)] : []),
    ...(other && (fromAfar > 0 || !region.isOverseas) ? [road(stage, crossing(stage, other, region), fromAfar)] : []),
  ];
}

/**
 * The way from one box's `exit` to another's. In a narrow picture, the way to the other region follows the left edge.
 */
export function wayBehind({ flow }: AnimationStage, from: Box, to: Box): Way {
  const start = flow.moved(from.exit, flow.isDown ? 26 : 37);
  const end = flow.moved(to.exit, flow.isDown ? 26 : 37);
  const detour = flow.isDown && from.region !== to.region ? [start, end].map(({ y }) => ({ x: edgeDistance, y })) : [];
  return [from.exit, start, ...detour, end, to.exit];
}

/** The arrows on which rejections and a queue's early replies return. */
function paintReturns(stage: AnimationStage, second: number): readonly Shape[] {
  const { boxes, result } = stage;
  const rejections = boxes
    .filter(({ machines }) => totalAt(machines, "refused", second) > 0)
    .map((box) => (box.part === "web" ? wayBack(stage, "rejected", box) : besideAndBack(stage, "rejected", box.lane)));
  const queue = isTakingJobs(result, second) ? boxes.find(({ part }) => part === "queue") : undefined;
  const receipts = boxes
    .filter((box) => (box.part === "web" || box.part === "machine") && onwardAt(box, second) > 0)
    .flatMap((web) => (queue?.region === web.region ? [wayBack(stage, "received", queue, web)] : []));
  const arrows = (ways: readonly Way[], colour: Colour): readonly Shape[] =>
    ways.length === 0
      ? []
      : [line(ways.map(polyline).join(""), colour, { opacity: 0.6 }), ...ways.map((way) => arrowHead(way, colour))];
  return [...arrows(rejections, "n2"), ...arrows(receipts, "good")];
}

export function paintRoads(stage: AnimationStage, second: number): readonly Shape[] {
  const { boxes, regions } = stage;
  const stores = boxes.filter((box) => box.part === "db" && trafficAt([box], second, ["workers"]) > 0);
  const writes = boxes
    .filter(({ part }) => part === "workers")
    .flatMap((worker) => stores.map((store) => wayBehind(stage, worker, store)));
  const roads = regions.flatMap((region) => roadsOf(stage, region, second));
  const heads = [...boxes.map(({ lane }) => lane), ...writes.slice(0, stores.length)];
  return [
    element("g", { opacity: 0.2, "stroke-linejoin": "round" }, ...roads, ...writes.map((way) => road(stage, way, 1))),
    element("g", { opacity: 0.6 }, ...heads.map((way) => arrowHead(way, "soft"))),
    ...paintReturns(stage, second),
  ];
}
