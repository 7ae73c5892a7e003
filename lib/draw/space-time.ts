/** `spaceTime`: a run as a diagram in which time runs down and each node is a line. */
import { checkWithin } from "../base/options/errors";
import { option, readOptions, unchecked } from "../base/options/table";
import type { TableFor } from "../base/options/table";
import type { Traced } from "../base/trace/replay";
import { withEvents } from "./canvas";
import type { Picture } from "./drawing";
import { picture } from "./drawing";
import { markup } from "./element";
import { fingerprint } from "./player/fingerprint";
import type { RunMeaning } from "./player/annotations";
import { checkMeaning } from "./player/annotations";
import { runMimeType } from "./player/model";
import { rememberRun } from "./player/recent";
import { paint } from "./space/paint";
import type { Plan } from "./space/coordinates";
import { layoutOf } from "./space/coordinates";
import type { SpaceTimeStory } from "./space/items";
import { storyOf, within } from "./space/items";
import { eventsOf, textOf } from "./space/text";
import { valuesLabel, withoutHidden, withTimerLabels, withValues } from "./space/values";
import { shortMessageLabel, list, number } from "./words";
import type { SpaceTimeOptions } from "./space/options";

export type { SpaceTimeOptions } from "./space/options";

const defaultMaxEvents = 300;

const spaceTimeOptions = {
  window: unchecked,
  nodes: unchecked,
  width: option.any<number>().by(checkWithin, 240, 2000),
  heightMax: option.any<number>().by(checkWithin, 200, 100_000),
  highlight: unchecked,
  maxEvents: option.any<number>().by(checkWithin, 1, 100_000),
  part: unchecked.where((part) => part === "beginning" || part === "end", "beginning or end").optional(),
  label: unchecked,
  timerLabel: option.that((label) => typeof label === "function", "a function of a timer's name").optional(),
  values: option
    .that((values) => typeof values === "boolean" || Array.isArray(values), "true, or a list of fields")
    .optional(),
  hide: option.that(Array.isArray, "a list of fields, kinds of messages and timers").optional(),
  quiet: unchecked,
  title: unchecked,
  figure: unchecked,
  outcome: unchecked,
} satisfies TableFor<SpaceTimeOptions & RunMeaning>;

/**
 * Draws a run. In the course's page, a click turns the picture into a player.
 * @throws RangeError or TypeError where an option is not allowed
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }) });
 * spaceTime(run).toSvg().startsWith("<svg"); // → true
 */
export function spaceTime<Run extends Traced>(run: Run, options?: SpaceTimeOptions & RunMeaning<Run>): Picture;
export function spaceTime(run: Traced, options: SpaceTimeOptions & RunMeaning = {}): Picture {
  const plan = planOf(run, options);
  // Validates the `RunMeaning` options: the functions `figure` and `outcome`, which illustrate and summarise a run.
  checkMeaning(run, options);
  const drawing: Picture = picture({
    svg: () => markup(withEvents(paint(layoutOf(plan)), eventsOf(plan))),
    text: () => textOf(plan),
    // Extra MIME data: the name under which the page can request this run as a player.
    richer() {
      const name = fingerprint(drawing.toSvg());
      rememberRun(name, {
        run,
        options: { ...options, width: plan.width, maxEvents: options.maxEvents ?? defaultMaxEvents },
      });
      return { [runMimeType]: { name } };
    },
  });
  return drawing;
}

/**
 * Validates the options and returns the diagram's plan: the resolved options, the time window, and the run's drawable
 * items (its story) within that window.
 */
export function planOf(run: Traced, options: SpaceTimeOptions): Plan {
  checkArguments(run, options);
  const { values = false, hide = values === false ? undefined : ["id"] } = options;
  const visible = hide ? withoutHidden(storyOf(run), hide) : storyOf(run);
  const story = options.timerLabel ? withTimerLabels(visible, options.timerLabel) : visible;
  const nodes = options.nodes ?? story.nodes;
  const window = {
    from: Math.max(story.from, options.window?.fromMs ?? story.from),
    to: Math.min(story.to, options.window?.toMs ?? story.to),
  };
  const { from, to, note } = limitWindow(
    story,
    window,
    options.maxEvents ?? defaultMaxEvents,
    options.part ?? "beginning",
  );
  const label = options.label ?? (values === false ? shortMessageLabel : valuesLabel);
  return {
    story: within(values === false ? story : withValues(story, run, values, from), from, to),
    from,
    to,
    nodes,
    width: options.width ?? Math.min(2000, Math.max(780, nodes.length * 46)),
    heightMax: options.heightMax ?? 1600,
    // Whether idle periods are compressed on the time axis.
    cutQuiet: options.quiet !== "keep",
    label: (message) => label(message.message),
    title: options.title,
    highlight: options.highlight,
    properties: (run.watched ?? []).map(({ name }) => name),
    notes: [...(note === undefined ? [] : [note]), ...(story.origin === "" ? [] : [story.origin])],
    omission: note,
  };
}

interface TimeWindow {
  readonly from: number;
  readonly to: number;
  /** A note on the omitted part, if any. */
  readonly note?: string;
}

/**
 * Shrinks a window to about `maxEvents` messages, marks (symbols for events such as crashes) and operations (`bars`).
 * Simultaneous ones are never separated.
 */
function limitWindow(
  story: SpaceTimeStory,
  window: TimeWindow,
  maxEvents: number,
  part: "beginning" | "end",
): TimeWindow {
  const times = [
    ...story.messages.map(({ sentAt }) => sentAt),
    ...story.marks.map(({ at }) => at),
    ...story.bars.map((bar) => bar.from),
  ]
    .filter((at) => at >= window.from && at <= window.to)
    .toSorted((a, b) => a - b);
  if (times.length <= maxEvents) return window;
  const totalText = `${number(times.length)} messages, marks and operations`;
  const boundaryBetween = (earlier: number, next: number): number =>
    story.time === "ms" ? (earlier + next) / 2 : earlier;
  const formatTime = (at: number): string =>
    story.time === "ms" ? `${number(Number(at.toFixed(1)), 8)} ms` : `step ${at}`;
  if (part === "end") {
    const first = times[times.length - maxEvents]!;
    const lastOmittedIndex = times.findLastIndex((at) => at < first);
    if (lastOmittedIndex < 0) return window;
    // Steps are whole numbers, so start at the first drawn step instead of a midpoint.
    const from = story.time === "ms" ? boundaryBetween(times[lastOmittedIndex]!, first) : first;
    return {
      ...window,
      from,
      note: `Starts at ${formatTime(from)}: shows the last ${number(times.length - 1 - lastOmittedIndex)} of ${totalText}`,
    };
  }
  const last = times[maxEvents - 1]!;
  const firstOmittedIndex = times.findIndex((at) => at > last);
  if (firstOmittedIndex < 0) return window;
  const to = boundaryBetween(last, times[firstOmittedIndex]!);
  // The note for `part: "end"` omits this advice: graders and commands use that part, and their users cannot set
  // options.
  const advice = "Choose a window or raise maxEvents to see more";
  return {
    ...window,
    to,
    note: `Ends at ${formatTime(to)}: shows the first ${number(firstOmittedIndex)} of ${totalText}. ${advice}`,
  };
}

function checkArguments(run: Traced, options: SpaceTimeOptions): void {
  readOptions(spaceTimeOptions, options);
  const trace = (run as Partial<Traced> | undefined)?.trace;
  if (!trace || !Array.isArray(trace.events)) {
    throw new TypeError("run has no trace; it must be a result of simulate, explore or checkSeeds, with tracing on");
  }
  for (const node of options.nodes ?? []) {
    if (!trace.nodes.includes(node)) throw new RangeError(`nodes has ${node}; the run has ${list(trace.nodes)}`);
  }
  if (options.nodes?.length === 0) throw new RangeError("nodes is an empty list; it must have at least one node");
  const { fromMs, toMs } = options.window ?? {};
  if (Number.isNaN(fromMs) || Number.isNaN(toMs) || (fromMs !== undefined && toMs !== undefined && !(fromMs < toMs))) {
    throw new RangeError(`window is ${fromMs} to ${toMs}; fromMs must be less than toMs`);
  }
  checkWithin("highlight", options.highlight, 0, Math.max(0, trace.events.length - 1));
}
