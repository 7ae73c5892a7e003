/**
 * The static fallback of a player's machines view (a box per node, a dot per message): one moment as SVG and as text.
 */
import { canvas, fontStyles } from "../canvas";
import { element, markup } from "../element";
import type { PlayerModel } from "../player/model";
import { timeOf } from "../player/playback";
import { drawnColours, filled } from "../theme";
import type { MachinesModel, Position } from "./moment";
import { describeCutLinks, machinesAt, machinesMoment, describeMachine, pointsAt, describeMessageDot } from "./moment";
import { paintLinks, paintMachine, paintPoints } from "./paint";
import { layOutMachines } from "./places";

/** A static picture of the machines. */
export interface MachinesSnapshot {
  readonly svg: string;
  /** The picture's description, used as alt text and in a terminal. */
  readonly words: string;
}

const width = 720;

/** Finds the moment, halfway between two steps, with the most messages in flight plus items in the nodes' lists. */
function findBusiestMoment(model: MachinesModel): Position {
  const { steps } = model;
  let best = { index: 0, at: steps[0]!.at, isMoving: false };
  let bestScore = -1;
  for (const [index, { at }] of steps.entries()) {
    const nextTime = steps[index + 1]?.at ?? at;
    if (nextTime === at) continue;
    const position = { index, at: (at + nextTime) / 2, isMoving: true };
    const messageCount = pointsAt(model, position).length;
    const stacks = machinesAt(model, index).flatMap((machine) => machine.stacks);
    const score = messageCount && stacks.reduce((sum, { length }) => sum + length, messageCount);
    if (score > bestScore) [best, bestScore] = [position, score];
  }
  return best;
}

/** @param showsOpeningStep whether to draw the step that the player opens with, instead of the busiest moment */
export function renderMachinesSnapshot(player: PlayerModel, showsOpeningStep: boolean): MachinesSnapshot {
  const model = player as MachinesModel;
  const { first, steps, time } = model;
  const position = showsOpeningStep
    ? { index: first, at: steps[first]!.at, isMoving: false }
    : findBusiestMoment(model);
  // A moment's `points` are the dots of the messages in flight.
  const moment = machinesMoment(model, position);
  const { machines, points, links } = moment;
  const layout = layOutMachines(model, width);
  const when = time === "ms" ? `at ${Math.round(position.at * 10) / 10} ms` : `after ${timeOf(model, position.index)}`;
  const title = `The machines ${when}`;
  const facts = [
    ...machines.map(describeMachine),
    ...points.map((point) => describeMessageDot(point, machines)),
    ...describeCutLinks(moment),
  ];
  const caption = { ...filled("soft"), ...fontStyles.tick, x: 12, y: layout.height + 10 };
  const picture = canvas(
    { width: layout.width, height: layout.height + 22 },
    { title, description: `${facts.join(". ")}.` },
    new Set(drawnColours),
    [
      ...paintLinks(links, layout),
      ...machines.map((machine, lane) => paintMachine(machine, layout.boxes[lane]!)),
      ...paintPoints(points, machines, layout),
      element("text", caption, `${title}. Each box is a machine, and each dot is a message.`),
    ],
  );
  return { svg: markup(picture), words: [title, ...facts].join(".\n") + "." };
}
