/** The box of a machine, or of several: its name, and its state or a bar for its utilisation, with a piece per core. */
import { element } from "../../draw/element";
import type { Shape } from "../../draw/element";
import { filled, stroked } from "../../draw/theme";
import { priceList, readParts } from "../price-list";
import type { MachineFigures, MachineState, ServiceResult } from "../result";
import { centreOf } from "./geometry";
import type { Area } from "./geometry";
import {
  busyAt,
  capacityAt,
  hitRateAt,
  isOldPrimary,
  isReadReplica,
  keyOf,
  runningAt,
  totalAt,
} from "./aggregate-results";
import type { Box } from "./layout";
import { pitch, queueInset } from "./pixel-sizes";
import { bold, fitting, label, line, path, polyline } from "./shapes";
import type { Shapes } from "./shapes";
import type { AnimationStage } from "./animation";
import { amount, capitalised, machineName, many, nouns, percent } from "./words";

const shortNouns = { ...nouns, web: "web", cache: "cache" };

/** The names of a box, the longest first. */
function namesOf(result: ServiceResult, { part, machines, area }: Box, second: number): readonly string[] {
  const machine = machines[0]!;
  const { id, db, size } = machine;
  const peers = result.machines.filter((other) => keyOf(other) === keyOf(machine));
  const count = machines.length;
  if (count > 1) {
    const noun = machines.every((one) => one.db?.isPrimary[second] === false) ? "replica" : nouns[part];
    return count === peers.length || noun === "replica"
      ? [many(count, noun), `× ${count}`]
      : [`${count} more`, `+ ${count}`];
  }
  const { shards = 1, replicas = 0 } = result.parts.db ?? {};
  if (part === "db" && (replicas > 0 || result.parts.overseas?.replicas)) {
    const isPrimary = db!.isPrimary[second];
    const role = isPrimary ? "primary" : isOldPrimary(machine, second) ? "old primary" : "replica";
    const short = role.split(" ")[0]!;
    const isRead = machine.state.some((_, at) => isReadReplica(machine, at));
    if (shards === 1 && role === "replica") return [isRead ? "read replica" : "standby replica", role];
    if (shards === 1) return [isPrimary && !db!.isPrimary[0] ? "new primary" : role, short];
    return [
      ...(area.width > 110 ? [`shard ${db!.shard} ${role}`] : []),
      `${role} ${db!.shard}`,
      `${short.slice(0, 4)} ${db!.shard}`,
    ];
  }
  if (peers.length === 1 && part === "cache") return ["cache"];
  if (peers.length === 1) return [`${size ?? ""} ${nouns[part]}`.trim(), nouns[part], shortNouns[part], "DB"];
  const number = id.split("-").at(-1)!;
  return [`${part === "db" ? "shard" : shortNouns[part]} ${number}`, number];
}

/**
 * Such as "77% busy, capacity 670 per second". For database machines, the capacity is that of each, not their sum,
 * since they cannot share their work.
 */
export function metricsOf(machines: readonly MachineFigures[], second: number): string {
  const { canDo, size, cache } = machines[0]!;
  if (runningAt(machines, second).length === 0) return "down";
  if (!size) return "running";
  const busy = `${percent(busyAt(machines, second))} busy`;
  const hitRate = hitRateAt(machines, second);
  if (cache) return hitRate === undefined ? busy : `${busy}, ${percent(hitRate)} hits`;
  const each = machines.length > 1 ? " each" : "";
  if (canDo)
    return `${busy}, capacity ${many(canDo.reads, "read")} or ${many(canDo.writes, "write")} per second${each}`;
  const capacity = capacityAt(machines, second);
  return capacity === undefined ? busy : `${busy}, capacity ${amount(capacity)} per second`;
}

function outline({ part }: Box, area: Area, style: Shape["attributes"]): Shape {
  const { x, y, width, height } = area;
  if (part !== "db") return element("rect", { ...area, rx: 8, ...style });
  const arc = (direction: number, sweep = 0): string => path`a${width / 2} 5 0 0 ${sweep} ${direction * width} 0`;
  const body = path`M${x} ${y + 5}v${height - 10}` + arc(1) + path`v${10 - height}` + arc(-1);
  return element("path", { d: body + arc(1) + arc(-1, 1), ...style });
}

function paintUtilisation(
  { hasMetrics }: AnimationStage,
  { machines, area, part }: Box,
  second: number,
  y: number,
): Shape[] {
  const share = Math.min(1, busyAt(machines, second));
  const cores = part === "cache" ? 1 : priceList.sizes[machines[0]!.size!].cores;
  const textRoom = hasMetrics ? 38 : 0;
  const length = Math.min(area.width - 14 - textRoom, 32 + 8 * cores);
  const left = centreOf(area).x - (length + textRoom) / 2;
  const style = { "stroke-width": 6, "stroke-dasharray": path`${(length + 1.5) / cores - 1.5} 1.5` };
  return [
    line(path`M${left} ${y - 4}h${length}`, "line", style),
    line(path`M${left} ${y - 4}h${share * length}`, share >= 0.95 ? "n2" : "soft", style),
    ...(hasMetrics ? [label(left + length + 21, y, percent(share), "ink")] : []),
  ];
}

/** The queue's name and count, which stand above its jobs, and a line at its limit. */
function paintQueue(
  { result, flow, jobsPerMark }: AnimationStage,
  { machines, area, pile }: Box,
  second: number,
): Shape[] {
  const { waiting, state, refused } = machines[0]!;
  const count = waiting[second]!;
  const limit = readParts(result.parts).queue?.maxLength ?? Infinity;
  const isFull = count >= limit || (refused[second]! > 0 && state[second] === "up");
  const name = state[second] === "up" ? (isFull ? "Queue full" : "Queue") : `Queue ${state[second]}`;
  const counts = count === 0 ? ["empty"] : [`${many(count, "job")} waiting`, many(count, "job"), amount(count)];
  const { x } = centreOf(area);
  const room = area.width - 4;
  const columns = Math.ceil(limit / jobsPerMark / pile.rows);
  const limitLine = [-1, 1].map((side) =>
    flow.moved(pile.head, pitch * (0.3 - columns), (side * pitch * pile.rows) / 2),
  );
  const colour = state[second] === "up" ? (isFull ? "n2" : "ink") : "bad";
  return [
    label(x, area.y + queueInset.text - 19, fitting(room, name, capitalised(name.split(" ").at(-1)!)), colour, bold),
    label(x, area.y + queueInset.text - 5, fitting(room, ...counts), count === 0 ? "soft" : "ink"),
    ...(columns <= pile.columns ? [line(polyline(limitLine), "n2", { "stroke-width": 2 })] : []),
  ];
}

/** A box's name, its captions, and its state or its utilisation. */
function paintMachines(stage: AnimationStage, box: Box, second: number, fault: MachineState | undefined): Shapes {
  const { result } = stage;
  const { machines, area, part, region } = box;
  const faulty = machines.filter(({ state }) => state[second] === fault).length;
  const zones = [...new Set(machines.flatMap(({ zone }) => ((result.parts.zones ?? 1) > 1 && zone ? [zone] : [])))];
  const balancer = (region.isOverseas ? result.parts.overseas : result.parts)?.web?.balancer ?? "round robin";
  const captions = [
    ...(part === "machine" ? ["web and database"] : []),
    ...(part === "proxy" && !fault ? [machines[0]!.rule ?? balancer] : []),
    ...(zones.length > 0 ? [zones.length > 1 ? `${zones.length} zones` : `zone ${zones[0]}`] : []),
  ];
  const hasBar = machines[0]!.size !== null;
  const { x, y } = centreOf(area);
  const top = y + (part === "db" ? 8.5 : 4.5) - 7 * (captions.length + (hasBar || fault ? 1 : 0));
  const bottom = top + 14 * (captions.length + 1);
  return [
    label(x, top, fitting(area.width - 6, ...namesOf(result, box, second).map(capitalised)), "ink", bold),
    ...captions.map((caption, row) => label(x, top + 14 * (row + 1), caption, "soft")),
    fault && label(x, bottom, machines.length > 1 ? `${faulty} ${fault}` : fault, "bad", bold),
    ...(hasBar && !fault ? paintUtilisation(stage, box, second, bottom) : []),
  ];
}

/** The background of the queue's box. It is painted apart from `paintBox`, so that the jobs lie on top of it. */
export const paintQueueFloor = (box: Box): Shape => outline(box, box.area, filled("panel"));

/** @param isChanged whether the earlier design lacked this part, or had it in another form */
export function paintBox(stage: AnimationStage, box: Box, second: number, isChanged: boolean): Shape {
  const { result } = stage;
  const { machines, area, part } = box;
  const isGroup = machines.length > 1;
  const fault = machines.map(({ state }) => state[second]!).find((state) => state !== "up");
  const colour = fault ? "bad" : isChanged ? "accent" : "soft";
  const style = { ...filled("panel"), ...stroked(colour), "stroke-width": colour === "soft" ? 1.1 : 1.8 };
  // A click on a group means the first of its machines that runs.
  const target = runningAt(machines, second)[0] ?? machines[0]!;
  const waiting = totalAt([target], "waiting", second);
  const facts = metricsOf([target], second) + (waiting > 0 ? `, ${amount(waiting)} waiting` : "");
  return element(
    "g",
    { "data-machine": target.id },
    element("title", {}, `${capitalised(machineName(result, target, second))}: ${facts}`),
    isGroup && outline(box, { ...area, x: area.x + 3, y: area.y + 3 }, style),
    outline(box, area, { ...style, "fill-opacity": part === "queue" ? 0 : undefined }),
    fault && outline(box, area, { ...filled("bad"), opacity: 0.1 }),
    ...(part === "queue" ? paintQueue(stage, box, second) : paintMachines(stage, box, second, fault)),
  );
}
