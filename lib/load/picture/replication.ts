/**
 * The arrows from a primary to its replicas, with a chip for each write that a replica lacks. Unlike the dots, these
 * writes are not sampled, since a sample could miss the few that a failover loses.
 */
import { element } from "../../draw/element";
import type { Shape } from "../../draw/element";
import { filled } from "../../draw/theme";
import { centreOf, lengthOf, pointOn, spanned } from "./geometry";
import type { Way } from "./geometry";
import { isOldPrimary, isReadReplica, lagAt, runningAt } from "./aggregate-results";
import type { Box } from "./layout";
import type { Note } from "./label-placement";
import { wayBehind } from "./arrows";
import { arrowHead, line, polyline } from "./shapes";
import type { AnimationStage } from "./animation";
import { amount, duration, many } from "./words";

interface Link {
  readonly way: Way;
  /** The writes that the replica lacks. */
  readonly writes: number;
  readonly state: "copying" | "stopped" | "lost";
  readonly wordings: readonly string[];
}

function wayBetween(stage: AnimationStage, from: Box, to: Box): Way {
  const step = stage.boxes.indexOf(to) - stage.boxes.indexOf(from);
  if (Math.abs(step) > 1) return wayBehind(stage, from, to);
  const half = (step * (stage.flow.isDown ? from.area.width : from.area.height)) / 2;
  return [stage.flow.moved(centreOf(from.area), 0, half), stage.flow.moved(centreOf(to.area), 0, -half)];
}

function linkTo(stage: AnimationStage, box: Box, second: number): Link | undefined {
  const { result, sample, boxes } = stage;
  const replica = box.machines[0]!;
  const { shard } = replica.db!;
  const primary = result.machines.find(({ db }) => db?.shard === shard && db.isPrimary[second])!;
  const source = boxes.find(({ machines }) => machines.includes(primary))!;
  if (source === box) return undefined;
  if (isOldPrimary(replica, second)) {
    const replacedAt = replica.db!.isPrimary.lastIndexOf(true, second) + 1;
    const failover = result.events.find(
      ({ kind, what, atMs }) => kind === "failover" && what === primary.id && Math.floor(atMs / 1000) === replacedAt,
    );
    const writes = failover?.lostWrites ?? 0;
    const wordings = [`${many(writes, "acknowledged write")} lost`, `${amount(writes)} lost`];
    return writes > 0 ? { way: wayBetween(stage, box, source), writes, state: "lost", wordings } : undefined;
  }
  const writes = sample?.uncopied[replica.id]?.[second] ?? 0;
  const lagMs = lagAt([replica], second);
  const showsLag = lagMs > 0 && (!sample || isReadReplica(replica, second));
  const missing = writes > 0 ? [`${many(writes, "write")} not yet copied`, `${amount(writes)} to copy`] : [];
  const isRunning = runningAt([primary, replica], second).length === 2;
  // Healthy replication is a plain arrow, unless it matters: for reads, or in a run with a failover.
  const matters = isReadReplica(replica, second) || result.events.some(({ kind }) => kind === "failover");
  const isQuiet = isRunning && lagMs < 1000 && (!matters || (result.parts.db?.shards ?? 1) > 1);
  return {
    way: wayBetween(stage, source, box),
    writes: isQuiet && !matters ? 0 : writes,
    state: isRunning ? "copying" : "stopped",
    wordings: isQuiet ? [] : showsLag ? [`${duration(lagMs)} behind`] : missing,
  };
}

function paintLink({ way, writes, state, wordings }: Link): { shapes: readonly Shape[]; note: Note } {
  const colour = state === "lost" ? "bad" : "n6";
  const length = lengthOf(way);
  const count = Math.min(writes, Math.floor((length - 10) / 6), 24);
  const step = Math.min(15, (length - 10) / count);
  const chips = Array.from({ length: count }, (_, index) => {
    const travelled = (length - 8) / 2 + step * (index - (count - 1) / 2);
    const { x, y } = pointOn(way, travelled);
    const isUpright = Math.abs(pointOn(way, travelled + 1).x - x) < 0.5;
    const across = way.length > 2 ? 6 : 18;
    const width = isUpright ? across : step - 2.5;
    const height = isUpright ? step - 2.5 : across;
    return element("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 2, ...filled(colour) });
  });
  const { x, y } = pointOn(way, length / 2);
  const style = { "stroke-width": 1.5, "stroke-dasharray": state === "copying" ? undefined : "3 3" };
  const beside = spanned({ x: x - 12, y: y - 12 }, { x: x + 12, y: y + 12 });
  return {
    shapes: [line(polyline(way), colour, style), arrowHead(way, colour), ...chips],
    note: { wordings, colour, beside, sides: way[0]!.y === way.at(-1)!.y ? ["below", "above"] : ["right", "left"] },
  };
}

export const paintReplication = (stage: AnimationStage, second: number): readonly ReturnType<typeof paintLink>[] =>
  stage.boxes.flatMap((box) => (box.part === "db" && linkTo(stage, box, second)) || []).map(paintLink);
