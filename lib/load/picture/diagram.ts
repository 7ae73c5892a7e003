/** What stands still during one second of a service: users, arrows, machines and labels. Every count is the result's. */
import { element } from "../../draw/element";
import type { Shape } from "../../draw/element";
import { filled, stroked } from "../../draw/theme";
import { paintBox, paintQueueFloor } from "./box";
import { changesBetween } from "./design-diff";
import { endingOf, pileArea } from "./dots";
import type { Glyph } from "./dots";
import { between, spanned } from "./geometry";
import type { Area } from "./geometry";
import { callsAt, isTakingJobs, keyOf, lacksQuorum, sumOf, totalAt, workMsOf } from "./aggregate-results";
import type { Box, Region } from "./layout";
import { paintNotes } from "./label-placement";
import type { Note } from "./label-placement";
import { paintReplication } from "./replication";
import { paintRoads } from "./arrows";
import { layer, line, path, widthOf } from "./shapes";
import { secondUpTo } from "./animation";
import type { AnimationStage } from "./animation";
import { amount, duration, percent } from "./words";

const usersArea = ({ users }: Region): Area => ({ x: users.x - 21, y: users.y - 15, width: 42, height: 30 });

function paintUsers({ users: { x, y } }: Region): Shape {
  const person = (left: number, top: number): Shape =>
    element("path", { d: path`M${x + left - 8} ${y + top}a8 9 0 0 1 16 0zm8-11a4.5 4.5 0 1 1 .1 0z` });
  const style = { ...filled("panel"), ...stroked("soft"), "stroke-width": 1.2 };
  return element("g", style, person(-12, 7), person(12, 7), person(0, 13));
}

/** Where the marks of finished requests appear. */
const exitArea = ({ flow }: AnimationStage, { exit }: Box): Area =>
  flow.isDown
    ? spanned(flow.moved(exit, 1, -30), flow.moved(exit, 25, 30))
    : spanned(flow.moved(exit, 1, -18), flow.moved(exit, 36, 18));

/** Where the marks of lost calls appear. */
const lossArea = ({ flow }: AnimationStage, { door }: Box): Area =>
  spanned(flow.moved(door, -32, -24), flow.moved(door, 0, 24));

/** The counts of waiting and of rejected requests. A few that wait get no label, and the queue has its count inside. */
function countsOf(stage: AnimationStage, box: Box, second: number): readonly Note[] {
  const { flow, usersPerDot } = stage;
  const waiting = totalAt(box.machines, "waiting", second);
  const rejected = totalAt(box.machines, "refused", second);
  const pile = pileArea(stage, box, 1000 * (second + 1));
  const notes: Note[] = [];
  if (box.part !== "queue" && waiting >= Math.max(5, usersPerDot)) {
    const long = `${amount(waiting)} waiting`;
    // In a narrow picture, a label that is wider than its box would take its neighbour's place.
    const wordings = [...(flow.isDown && widthOf(long) > box.area.width + 2 ? [] : [long]), amount(waiting)];
    notes.push({
      wordings,
      colour: "ink",
      beside: pile,
      sides: flow.isDown && box.area.width > 100 ? ["left", "right", "above"] : ["above", "left", "right", "below"],
    });
  }
  if (rejected > 0) {
    const length = flow.isDown ? pile.height : pile.width;
    const beside = spanned(flow.moved(box.door, -length - 40, 11), flow.moved(box.door, -length, 20));
    const sides = flow.isDown ? (["right", "above", "left", "below"] as const) : (["below", "left", "above"] as const);
    notes.push({ wordings: [`${amount(rejected)} rejected`, `${amount(rejected)} rej.`], colour: "n2", beside, sides });
  }
  return notes;
}

/** Whether a cache was running throughout, and yet answered no read. */
const isNeverRead = ({ machines }: Box): boolean =>
  machines.every(({ cache, state }) =>
    state.every((one, at) => one === "up" && cache!.hits[at] === 0 && cache!.misses[at] === 0),
  );

/** Words for what a machine does with its requests. */
function remarksOf(stage: AnimationStage, box: Box, second: number): readonly Note[] {
  const { result, legs, flow } = stage;
  const { machines, part, area } = box;
  const ended = legs.filter((leg) => leg.box === box && secondUpTo(leg.endedMs) === second).map(endingOf);
  const countOf = (glyph: Glyph): number => ended.filter((ending) => ending === glyph).length;
  const notes: Note[] = [];
  const add = (text: string, colour: Note["colour"], beside = exitArea(stage, box)): void => {
    const sides = flow.isDown ? (["below", "left", "right"] as const) : (["right", "below", "above"] as const);
    notes.push({ wordings: [text], colour, beside, sides });
  };
  if (countOf("stale") > 0) add("stale read", "n4");
  if (countOf("abandoned") > Math.max(2, countOf("done"))) add("too late", "bad");
  if (machines.some((machine) => lacksQuorum(result, machine, second))) add("writes wait for a replica", "bad", area);
  // Slow work happens inside a box, where no dot can show it.
  if (
    box === stage.boxes.find((other) => other.part === "web" || other.part === "machine") &&
    workMsOf(machines[0]!) >= 200
  )
    notes.push({
      wordings: [`${duration(workMsOf(machines[0]!))} of work while the user waits`],
      colour: "ink",
      beside: area,
      sides: ["above"],
    });
  if (part === "cache" && isNeverRead(box))
    notes.push({
      wordings: [flow.isDown ? "no reads" : "no reads in this run"],
      colour: "soft",
      beside: area,
      sides: ["above", "below"],
    });
  if (part === "cache" && countOf("lost") > 0)
    notes.push({ wordings: ["no reply"], colour: "bad", beside: lossArea(stage, box), sides: ["left", "above"] });
  if (legs.some((leg) => leg.box === box && leg.isFallback && secondUpTo(leg.arrivedMs) === second)) {
    const middle = between(box.region.trunk.at(-2)!, box.region.trunk.at(-1)!, 0.5);
    notes.push({
      wordings: ["reads fall back to the database", "reads fall back"],
      colour: "ink",
      beside: spanned(flow.moved(middle, 0, -10), flow.moved(middle, 0, 10)),
      sides: flow.isDown ? ["right", "left"] : ["below", "above"],
    });
  }
  if (sumOf(machines, ({ cache }) => cache?.hits[second] ?? 0) > 0) {
    notes.unshift({
      wordings: ["hits"],
      colour: "good",
      beside: exitArea(stage, box),
      sides: flow.isDown ? ["left", "below"] : ["above", "right"],
    });
    const fork = box.onward.at(-1)!;
    notes.push({
      wordings: ["misses"],
      colour: "soft",
      beside: spanned(flow.moved(fork, -12, -26), flow.moved(fork, -8, -8)),
      sides: ["left"],
    });
  }
  return notes;
}

/** The users' names, and what they are told about a job. */
function captionsOf({ result, regions, boxes, flow }: AnimationStage, second: number): readonly Note[] {
  const entrance = boxes.filter(({ part }) => part === boxes[0]!.part).flatMap(({ machines }) => machines);
  const far = regions.length > 1 ? 0 : callsAt(entrance, second, ["overseas users"]) / callsAt(entrance, second);
  return [
    ...regions.map((region): Note => ({
      wordings: [region.isOverseas ? "Overseas" : "Users"],
      colour: "ink",
      beside: usersArea(region),
      sides: [flow.isDown ? "left" : "above"],
    })),
    {
      wordings: isTakingJobs(result, second) ? ["told “received”", "“received”"] : [],
      colour: "good",
      beside: usersArea(regions[0]!),
      sides: [flow.isDown ? "right" : "below"],
    },
    {
      wordings: far > 0 ? [`${percent(far)} overseas`] : [],
      colour: "soft",
      beside: usersArea(regions[0]!),
      sides: [flow.isDown ? "right" : "below"],
    },
  ];
}

/** Two layers, between which the dots move. */
export function paintDiagram(stage: AnimationStage, second: number): { readonly below: Shape; readonly above: Shape } {
  const { result, before, boxes, regions, width } = stage;
  const changed = before ? changesBetween(before, result).groups : [];
  const links = paintReplication(stage, second);
  const waitingAt = ({ machines }: Box): number => totalAt(machines, "waiting", second);
  const notes = [
    ...boxes.toSorted((one, other) => waitingAt(other) - waitingAt(one)).flatMap((box) => countsOf(stage, box, second)),
    ...captionsOf(stage, second),
    ...links.map(({ note }) => note),
    // Each word is written once in a region.
    ...regions.flatMap((region) => {
      const remarks = boxes.filter((box) => box.region === region).flatMap((box) => remarksOf(stage, box, second));
      return remarks.filter((note) => note === remarks.find(({ wordings }) => wordings[0] === note.wordings[0]));
    }),
  ];
  const obstacles = [
    ...regions.map(usersArea),
    ...boxes.flatMap((box) => [box.area, pileArea(stage, box, 1000 * (second + 1))]),
    ...boxes.filter(({ part }) => part === "db").map((box) => exitArea(stage, box)),
  ];
  return {
    below: layer([
      ...regions.slice(1).map(({ top }) => line(path`M0 ${top + 3}H${width}`, "soft", { "stroke-dasharray": "2 5" })),
      ...paintRoads(stage, second),
      ...links.flatMap(({ shapes }) => shapes),
      ...boxes.filter(({ part }) => part === "queue").map(paintQueueFloor),
    ]),
    above: layer([
      ...regions.map(paintUsers),
      ...boxes.map((box) => paintBox(stage, box, second, changed.includes(keyOf(box.machines[0]!)))),
      ...paintNotes(notes, obstacles, stage),
    ]),
  };
}
