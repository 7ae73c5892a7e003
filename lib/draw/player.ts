/** `player`: a run that can be played, stepped through and scrubbed, with each node's state and log beside it. */
import { checkOneOf } from "../options/errors";
import type { Traced } from "../trace/replay";
import type { MimeBundle, Picture } from "./drawing";
import { picture } from "./drawing";
import type { Shape } from "./element";
import { markup } from "./element";
import type { Still } from "./machines/still";
import { stillOf } from "./machines/still";
import { modelOf } from "./player/build";
import { playerHtml, viewScript } from "./player/html";
import { checkMeaning, withFigures, withFiguresIfPossible } from "./player/meaning";
import type { PlayerModel } from "./player/model";
import { playerMimeType } from "./player/model";
import { rememberRun } from "./player/recent";
import { paint } from "./space/paint";
import type { Plan } from "./space/plan";
import { layoutOf } from "./space/plan";
import { within } from "./space/story";
import { textOf } from "./space/text";
import { planOf } from "./space-time";
import type { PlayerOptions } from "./player/options";

export type { PlayerOptions } from "./player/options";

/** The default `maxEvents`. It is lower than a diagram's, because a notebook stores a player's run in several forms. */
const eventsMost = 200;

/** Narrower than a standalone diagram, to leave room for the state panel. */
const diagramWidth = 600;

/**
 * A run that can be played. It is interactive in the course's page, and where a notebook runs scripts; elsewhere it is
 * the diagram. `highlight` is the event that is shown at first.
 * @throws RangeError or TypeError where an option is not allowed
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }) });
 * player(run, { begin: "start" }).toSvg().startsWith("<svg"); // → true
 */
export function player<Run extends Traced>(run: Run, options?: PlayerOptions<Run>): Picture;
export function player(run: Traced, options: PlayerOptions = {}): Picture {
  const { begin, verdict, picture: opening = "diagram", ...diagram } = options;
  checkOneOf("picture", opening, ["diagram", "machines"]);
  if (verdict !== undefined && typeof verdict !== "function")
    throw new TypeError(`verdict is ${String(verdict)}; it must be a function`);
  if (begin !== undefined && begin !== "start" && begin !== "end" && !Number.isFinite(begin))
    throw new RangeError(`begin is ${String(begin)}; it must be start, end or a time`);
  const plan = planOf(run, { ...diagram, ...until(begin, options), maxEvents: options.maxEvents ?? eventsMost });
  checkMeaning(run, options);
  // Where the picture stands in for the player, it is an image, and images have no tooltips.
  const svg = (): string => markup(withoutTooltips(paint(layoutOf(plan))));
  if (opening === "diagram")
    return picture({ svg, text: () => textOf(plan), richer: () => forms(run, options, svg()) });
  const machines = (): Still => stillOf(playerModel(run, options), begin !== undefined && begin !== "start");
  return picture({
    svg: () => machines().svg,
    text: () => `${machines().words}\n\n${textOf(plan)}`,
    richer: () => forms(run, options, svg(), machines()),
  });
}

function withoutTooltips(diagram: Shape): Shape {
  const bare = (shape: Shape): Shape => ({
    ...shape,
    children: shape.children.flatMap((child): readonly (Shape | string)[] =>
      typeof child === "string" ? [child] : child.tag === "title" ? [] : [bare(child)],
    ),
  });
  return { ...diagram, children: diagram.children.map((child) => (typeof child === "string" ? child : bare(child))) };
}

function forms(run: Traced, options: PlayerOptions, svg: string, machines?: Still): MimeBundle {
  const model = playerModel(run, options);
  const { name, html } = playerHtml(model, svg, viewScript(), machines);
  rememberRun(name, { run, options });
  return { [playerMimeType]: model, "text/html": html };
}

/** The diagram plan of a run, with the player's defaults. */
export function playerPlan(run: Traced, options: PlayerOptions): Plan {
  const nodes = options.nodes?.length ?? run.trace?.nodes.length ?? 0;
  const width = options.width ?? Math.min(2000, Math.max(diagramWidth, nodes * 46));
  const { begin: _, verdict: __, picture: ___, maxEvents = eventsMost, ...others } = options;
  return planOf(run, { ...others, width, maxEvents });
}

/**
 * Models of two runs with a common prefix, over the same time and to the same scale. `highlight` is an event of the
 * first.
 */
export function playerModels(one: Traced, other: Traced, options: PlayerOptions): readonly [PlayerModel, PlayerModel] {
  // The moments of both runs need room.
  const { highlight = 0, ...common } = { heightMax: 4800, ...options };
  const { at } = one.trace.events[highlight]!;
  const [plan, second] = [playerPlan(one, common), playerPlan(other, common)];
  // Each plan ends with its run, or earlier at `maxEvents`.
  const isCutShort = second.to < Math.min(common.window?.toMs ?? Infinity, second.story.to) && second.to > at;
  const goesOn = plan.to < plan.story.to;
  const to = isCutShort
    ? goesOn
      ? Math.min(plan.to, second.to)
      : second.to
    : goesOn
      ? plan.to
      : Math.max(plan.to, second.to);
  const { from } = plan;
  const drawn = (run: Traced): Plan["story"] =>
    within(
      playerPlan(run, { ...common, window: { fromMs: from }, part: "beginning", maxEvents: 100_000 }).story,
      from,
      to,
    );
  const [story, beside] = [drawn(one), drawn(other)];
  const same = other.trace.events.findLastIndex((event) => event.at <= at);
  return [
    { ...withFiguresIfPossible(modelOf(one, { ...plan, to, story, beside }, highlight), one, options), whole: true },
    {
      ...withFiguresIfPossible(
        modelOf(other, { ...second, from, to, story: beside, beside: story }, same),
        other,
        options,
      ),
      whole: true,
    },
  ];
}

/** The player's model without HTML, for a page that renders the player itself. */
export function playerModel(run: Traced, options: PlayerOptions = {}): PlayerModel {
  const { begin } = options;
  const plan = playerPlan(run, options);
  const first = options.highlight ?? firstEvent(run, begin);
  const model = {
    ...withFigures(modelOf(run, plan, first), run, options),
    ...(options.picture === "machines" ? { picture: options.picture } : {}),
  };
  if (options.highlight !== undefined || begin === "start" || begin === "end") return model;
  if (begin === undefined) return { ...model, whole: true };
  // The reader is to predict the outcome, so hide the notes about later failures.
  const notes = model.layout.notes.filter(({ bad }) => !bad);
  const { description } = layoutOf(playerPlan(run, { ...options, ...until(begin, options) }));
  return { ...model, layout: { ...model.layout, notes, description } };
}

/** Ends the window at `begin`, if that is a time. */
function until(begin: PlayerOptions["begin"], { window }: PlayerOptions): Pick<PlayerOptions, "window"> {
  return typeof begin === "number" ? { window: { ...window, toMs: Math.min(begin, window?.toMs ?? begin) } } : {};
}

/** The event that a player begins with: at a time, the last that has taken place by then. */
function firstEvent({ trace: { events } }: Traced, begin: PlayerOptions["begin"]): number {
  if (typeof begin === "number")
    return Math.max(
      0,
      events.findLastIndex(({ at }) => at <= begin),
    );
  return begin === "end" ? events.length - 1 : 0;
}
