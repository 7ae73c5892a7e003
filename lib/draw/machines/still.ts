/** The static fallback of the machines view: one moment of the run, as a picture and as text. */
import { canvas, letters } from "../canvas";
import { element, markup } from "../element";
import type { PlayerModel } from "../player/model";
import { timeOf } from "../player/playback";
import { drawnColours, filled } from "../theme";
import type { MachinesModel, Position } from "./moment";
import { cutWords, machinesAt, machinesMoment, machineWords, pointsAt, pointWords } from "./moment";
import { paintLinks, paintMachine, paintPoints } from "./paint";
import { placesOf } from "./places";

export interface Still {
  readonly svg: string;
  readonly words: string;
}

const width = 720;

/** The first midpoint between two steps with the most messages in flight plus items in stacks. */
function busiest(model: MachinesModel): Position {
  const { steps } = model;
  let best = { index: 0, at: steps[0]!.at, isMoving: false };
  let most = -1;
  for (const [index, { at }] of steps.entries()) {
    const next = steps[index + 1]?.at ?? at;
    if (next === at) continue;
    const position = { index, at: (at + next) / 2, isMoving: true };
    const points = pointsAt(model, position).length;
    const stacks = machinesAt(model, index).flatMap((machine) => machine.stacks);
    const seen = points && stacks.reduce((sum, { length }) => sum + length, points);
    if (seen > most) [best, most] = [position, seen];
  }
  return best;
}

/** @param isAtFirst whether it shows the step that the player opens with; if not, the busiest moment */
export function stillOf(player: PlayerModel, isAtFirst: boolean): Still {
  const model = player as MachinesModel;
  const { first, steps, time } = model;
  const position = isAtFirst ? { index: first, at: steps[first]!.at, isMoving: false } : busiest(model);
  const moment = machinesMoment(model, position);
  const { machines, points, links } = moment;
  const places = placesOf(model, width);
  const when = time === "ms" ? `at ${Math.round(position.at * 10) / 10} ms` : `after ${timeOf(model, position.index)}`;
  const title = `The machines ${when}`;
  const facts = [...machines.map(machineWords), ...points.map((one) => pointWords(one, machines)), ...cutWords(moment)];
  const caption = { ...filled("soft"), ...letters.tick, x: 12, y: places.height + 10 };
  const picture = canvas(
    { width: places.width, height: places.height + 22 },
    { title, description: `${facts.join(". ")}.` },
    new Set(drawnColours),
    [
      ...paintLinks(links, places),
      ...machines.map((machine, lane) => paintMachine(machine, places.boxes[lane]!)),
      ...paintPoints(points, machines, places),
      element("text", caption, `${title}. Each box is a machine, and each dot is a message.`),
    ],
  );
  return { svg: markup(picture), words: [title, ...facts].join(".\n") + "." };
}
