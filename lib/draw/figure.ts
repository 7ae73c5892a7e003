/** `figure`: pictures of ideas, as on a whiteboard. Each kind has its file in `figure/`. */
import type { RunMoment, When } from "../trace/moments";
import { findMoments } from "../trace/moments";
import type { Traced } from "../trace/replay";
import { contentOf, figureOf } from "./figure/forms";
import { graph } from "./figure/graph";
import type { BoxesOptions, StatesOptions } from "./figure/graph-options";
import { readBoxes, readStates } from "./figure/graph-options";
import * as is from "./figure/input";
import type { IntervalsOptions } from "./figure/intervals";
import { intervals, readIntervals } from "./figure/intervals";
import type { LogsOptions } from "./figure/logs";
import { logs, readLogs } from "./figure/logs";
import type { RingOptions } from "./figure/ring";
import { readRing, ring } from "./figure/ring";
import type { SetsOptions } from "./figure/sets";
import { readSets, sets } from "./figure/sets";
import type { Kind } from "./figure/sheet";
import type { Frame } from "./figure/strip";
import type { Figure, FigureOptions } from "./figure/types";

const framesMax = 24;
const stateMachine = { ...graph, name: "A state machine" };
const neverHappens: Frame = {
  kind: { ...graph, name: "A remark" },
  spec: readBoxes({ boxes: [{ name: "This does not happen in this run.", shape: "text", tone: "warn" }] }),
};

const single = <Spec extends FigureOptions>(kind: Kind<Spec>, spec: Spec): Figure =>
  figureOf({ frames: [{ kind, spec }], caption: spec.caption });

function stripOf(frames: readonly Frame[], options: FigureOptions): Figure {
  is.between(1, framesMax)(frames.length, "the number of frames");
  return figureOf({ ...(is.record({}, is.figureFields)(options, "") as FigureOptions), frames });
}

/**
 * Pictures of ideas. They are laid out automatically, for wide screens and for phones.
 * @throws OptionError if an option is unknown or not allowed, or names something that the figure does not have
 * @example
 * const rows = [{ name: "A", entries: ["x = 1", "y = 5"] }, { name: "B", entries: ["x = 1"] }];
 * figure.logs({ rows, caption: "B is one entry behind." }).toSvg().startsWith("<svg"); // → true
 */
export const figure = {
  /** Rows of boxes in numbered columns: logs, queues, slots. */
  logs(options: LogsOptions): Figure {
    return single(logs, readLogs(options));
  },

  /** Nodes and keys on a circle. A key belongs to the next node clockwise that is up. */
  ring(options: RingOptions): Figure {
    return single(ring, readRing(options));
  },

  /** Nodes in a row, with outlines around sets of them: quorums, majorities, partitions. */
  sets(options: SetsOptions): Figure {
    return single(sets, readSets(options));
  },

  /** Boxes and arrows. A grid that is too wide for the screen is transposed. */
  boxes(options: BoxesOptions): Figure {
    return single(graph, readBoxes(options));
  },

  /** A state machine. */
  states(options: StatesOptions): Figure {
    return single(stateMachine, readStates(options));
  },

  /** Bars, points and arrows on time lines: leases, timeouts, operations. */
  intervals(options: IntervalsOptions): Figure {
    return single(intervals, readIntervals(options));
  },

  /** Figures side by side, as frames in which everything keeps its place. */
  strip(figures: readonly Figure[], options: FigureOptions = {}): Figure {
    is.listOf(contentOf, 1, framesMax)(figures, "figures");
    return stripOf(
      figures.flatMap((one) => contentOf(one, "figures").frames),
      options,
    );
  },

  /** A strip with a frame for each of some moments of a run. If a moment never comes, its frame says so. */
  frames<Run extends Traced>(
    run: Run,
    draw: (moment: RunMoment<Run>) => Figure,
    moments: readonly ({ readonly at: When<Run> } & Omit<FigureOptions, "caption">)[],
    options: FigureOptions = {},
  ): Figure {
    is.where((value) => typeof value === "function", "a function that returns a figure")(draw, "draw");
    const check = is.listOf(is.record({ at: (when) => when }, { title: is.words, note: is.words }), 1, framesMax);
    const wanted = check(moments, "moments") as typeof moments;
    const found = findMoments(
      run,
      wanted.map(({ at }) => at),
    );
    const frames = wanted.flatMap((one, index) => {
      const { at: _, ...texts } = one;
      const moment = found[index];
      if (moment === undefined) return { ...neverHappens, spec: { ...neverHappens.spec, title: texts.title } };
      return contentOf(draw(moment), "the result of draw").frames.map(({ kind, spec }) => ({
        kind,
        spec: { ...spec, ...texts },
      }));
    });
    return stripOf(frames, options);
  },

  /** The states of a run's nodes at one moment. @throws RangeError if `at` is a condition that never holds */
  moment<Run extends Traced>(run: Run, at: When<Run>): RunMoment<Run> {
    const [moment] = findMoments(run, [at]);
    if (moment === undefined) throw new RangeError("the condition `at` holds at no moment of the run");
    return moment;
  },
};
