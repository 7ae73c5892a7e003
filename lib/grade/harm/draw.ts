/** Draws a story as a narrated run, which stops at each of its sentences. */
import { playerMimeType } from "../../draw/player/model";
import { playerModel } from "../../draw/player/whole-model";
import { spaceTime } from "../../draw/space-time";
import { playSchedule } from "../../seeds/replay-cell";
import { nodeOf } from "../../seeds/schedule";
import type { RunMoment } from "../../trace/moments";
import type { Harm } from "../result";
import type { StoryRecord } from "./story";

export function drawStory(record: StoryRecord, { mark, sentence }: Harm): Pick<Harm, "figure" | "figureBundle" | "bundle"> {
  const { sentences, moves, figures = [], system } = record;
  const firstFigure = figures.find(Boolean);
  const lastFigure = figures.at(-1);
  const ending = lastFigure && { figure: String(lastFigure).trimEnd(), figureBundle: lastFigure.toMimeBundle() };
  if (system === undefined || moves.length === 0) return { ...ending };
  const run = playSchedule(system(), { moves });
  const { events } = run.trace;
  // Sentences without a move between them share a stop.
  const textByMove = new Map<number, string>();
  for (const [index, { move, text: said }] of [...sentences, { move: moves.length, text: sentence }].entries())
    textByMove.set(move, [textByMove.get(move), said, index === mark?.line && mark.text].filter(Boolean).join(" "));
  const stops = [...textByMove].map(([move, said]) => ({
    event: events.findLastIndex(({ at }) => at <= move),
    text: said,
  }));
  const involved = new Set([
    ...moves.map(nodeOf),
    ...events.flatMap((event) => (event.kind === "send" ? [event.node, event.to] : [])),
  ]);
  const drawing = { nodes: run.trace.nodes.filter((node) => involved.has(node)), maxEvents: events.length };
  const figure = firstFigure && {
    figure: ({ at }: RunMoment) => figures.slice(0, at + 1).findLast(Boolean) ?? firstFigure,
  };
  const narrated = { ...drawing, ...figure, stops };
  return {
    ...ending,
    bundle: { [playerMimeType]: playerModel(run, narrated), ...spaceTime(run, drawing).toMimeBundle() },
  };
}
