/** The legend between the diagram and the chart: what the marks mean and, for a judged run, each part's capacity. */
import type { Shape } from "../../draw/element";
import { wrapped } from "../../draw/measure";
import { metricsOf } from "./box";
import { endingOf, paintGlyphs } from "./dots";
import type { Glyph } from "./dots";
import { groupsOf, queueOf } from "./aggregate-results";
import { fromLeft, label, line, panel, path, widthOf } from "./shapes";
import type { Panel } from "./shapes";
import type { AnimationStage } from "./animation";
import { many, rentedName } from "./words";

const rowHeight = 16;
const meanings: Readonly<Record<Exclude<Glyph, "request" | "job">, string>> = {
  done: "done",
  received: "early reply",
  hot: "for the hot key",
  retry: "retry",
  abandoned: "its user gave up",
  rejected: "rejected",
  lost: "no reply",
  stale: "old value",
};

/** The marks of a run, each with the time at which it first appears, in that order. */
function firstSightings({ legs, result }: AnimationStage): readonly (readonly [Glyph, number])[] {
  const times = new Map<Glyph, number>([["request", -Infinity]]);
  const see = (glyph: Glyph | undefined, atMs: number): void => {
    if (glyph && atMs < (times.get(glyph) ?? Infinity)) times.set(glyph, atMs);
  };
  for (const leg of legs) {
    see(leg.look, leg.leftMs);
    see(endingOf(leg), leg.endedMs);
    if (leg.reply) see(leg.reply.kind, leg.reply.leftMs);
    if (leg.abandonedMs <= leg.begunMs) see("abandoned", leg.abandonedMs);
  }
  const firstBacklog = queueOf(result)?.waiting.findIndex(Boolean) ?? -1;
  if (firstBacklog >= 0) see("job", 1000 * firstBacklog);
  return [...times].toSorted(([, one], [, other]) => one - other);
}

/** The legend names a mark only from its first appearance on, but has the same height in every second. */
export function paintLegend(stage: AnimationStage, second: number): Panel {
  const { result, width, usersPerDot, jobsPerMark, hasMetrics, flow } = stage;
  const texts = { ...meanings, request: many(usersPerDot, "request"), job: many(jobsPerMark, "waiting job") };
  let x = widthOf("utilisation") + 34;
  let y = 13;
  const shapes: Shape[] = [
    line(path`M2 ${y - 4}h14`, "soft", { "stroke-width": 6, "stroke-dasharray": "6 1.5" }),
    label(21, y, "utilisation", "soft", fromLeft),
  ];
  for (const [glyph, sinceMs] of firstSightings(stage)) {
    const text = texts[glyph];
    if (x + 14 + widthOf(text) > width) {
      x = 2;
      y += rowHeight;
    }
    if (sinceMs < 1000 * (second + 1))
      shapes.push(paintGlyphs(glyph, [{ x: x + 4, y: y - 4 }]), label(x + 13, y, text, "soft", fromLeft));
    x += widthOf(text) + 24;
  }
  for (const group of groupsOf(result).filter(({ machines }) => hasMetrics && machines[0]!.size)) {
    const lines = wrapped(`${rentedName(group)}: ${metricsOf(group.machines, second)}`, width - 2, 11.7);
    shapes.push(...lines.map((text, row) => label(2, y + rowHeight * (row + 1), text, "ink", fromLeft)));
    y += rowHeight * Math.max(lines.length, flow.isDown ? 2 : 1);
  }
  return panel(y + 5, shapes);
}
