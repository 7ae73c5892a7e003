/**
 * Folds repeated rounds, such as heartbeats, into one band that shows their message count and time span. State changes,
 * faults and client operations stay visible. Pure: takes a model and returns a shorter one.
 */
import type { PlayerModel, Step } from "../../../lib/draw/player/model";

/** Steps of a model that are one step in the shorter one. */
interface Fold {
  /** Indices of the first and the last of them in the whole model. */
  readonly first: number;
  readonly last: number;
  /** The fold's top and bottom y coordinates. */
  readonly from: number;
  readonly to: number;
}

/** A band in the shorter model. */
export interface Band {
  /** Index of its step. */
  readonly step: number;
  /** A time within it. */
  readonly at: number;
  readonly y1: number;
  readonly y2: number;
}

export interface Folded {
  readonly model: PlayerModel;
  readonly bands: readonly Band[];
  readonly other?: PlayerModel;
}

export interface Folding {
  /** Times within the bands that the reader has opened. */
  readonly opened?: ReadonlySet<number>;
  /** A time whose steps stay in view. */
  readonly kept?: number | undefined;
  /** A run shown on the same time scale. Only periods that are repetitive in both runs are folded. */
  readonly other?: PlayerModel | undefined;
}

/** The minimum number of steps to fold. Fewer are quick to read. */
const stepsLeast = 24;
const bandHeight = 42;

/** Matches routine steps: a message arrives or is sent, or a timer fires. */
const usual = /^(?:timer |\S.* · .* → [^ ]+$|.* sends )/;

function foldsOf({ steps, layout }: PlayerModel, { opened = new Set(), kept }: Folding): readonly Fold[] {
  const marked = new Set(
    layout.marks.flatMap(({ kind, event }) => (kind === "timer" || kind === "more" ? [] : [event])),
  );
  const isRoutine = ({ text, bad, changes }: Step, index: number): boolean =>
    bad !== true && changes.length === 0 && usual.test(text) && !marked.has(index);
  const folds: Fold[] = [];
  const seen = new Set<string>();
  let first = -1;
  const end = (last: number): void => {
    const isOpened = (at: number): boolean => steps[first]!.at <= at && at <= steps[last]!.at;
    if (first >= 0 && last - first + 1 >= stepsLeast && ![...opened].some(isOpened))
      folds.push({ first, last, from: steps[first]!.y - 4, to: steps[last]!.y + 4 });
    first = -1;
  };
  for (const [index, step] of steps.entries()) {
    if (!isRoutine(step, index)) {
      end(index - 1);
      seen.clear();
    }
    // Never fold the last step, where the run continues, or the first round, which shows what repeats.
    else if (step.at === kept || index === steps.length - 1) end(index - 1);
    else if (first < 0 && seen.has(step.text)) first = index;
    else seen.add(step.text);
  }
  return folds;
}

/** Clips a fold to a range of y coordinates. */
function between({ steps }: PlayerModel, fold: Fold, from: number, to: number): Fold {
  const first = steps.findIndex(({ y }, index) => index >= fold.first && y >= from);
  const last = steps.findLastIndex(({ y }, index) => index <= fold.last && y <= to);
  return { first, last, from, to };
}

const isWorthIt = ({ first, last, from, to }: Fold): boolean =>
  first >= 0 && first < last && to - from > 2 * bandHeight;

function wordsOf({ steps, time, layout }: PlayerModel, { first, last }: Fold): string {
  const messages = layout.arrows.filter(({ sent }) => sent >= first && sent <= last).length;
  const short = (at: number): string => String(Math.round(at));
  const unit = time === "ms" ? " ms" : "";
  const when = `${time === "ms" ? "" : "steps "}${short(steps[first]!.at)}–${short(steps[last]!.at)}${unit}`;
  return `${messages} ${messages === 1 ? "message" : "messages"} as before, ${when}`;
}

export function folded(model: PlayerModel, folding: Folding = {}): Folded {
  const { other } = folding;
  const own = foldsOf(model, folding);
  if (!other) return withFolds(model, own.filter(isWorthIt));
  const others = foldsOf(other, folding);
  const pairs = own
    .flatMap((one) =>
      others.map((another) => {
        const [from, to] = [Math.max(one.from, another.from), Math.min(one.to, another.to)];
        return [between(model, one, from, to), between(other, another, from, to)] as const;
      }),
    )
    .filter((pair) => pair.every(isWorthIt));
  const [ours, theirs] = [pairs.map(([one]) => one), pairs.map(([, another]) => another)];
  return { ...withFolds(model, ours), other: withFolds(other, theirs).model };
}

function withFolds(model: PlayerModel, folds: readonly Fold[]): Folded {
  let now = model;
  const bands: Band[] = [];
  let [taken, up] = [0, 0];
  for (const fold of folds) {
    const here = { first: fold.first - taken, last: fold.last - taken, from: fold.from - up, to: fold.to - up };
    const { at } = model.steps[Math.floor((fold.first + fold.last) / 2)]!;
    bands.push({ step: here.first, at, y1: here.from, y2: here.from + bandHeight });
    now = withFold(now, here, wordsOf(model, fold));
    taken += fold.last - fold.first;
    up += fold.to - fold.from - bandHeight;
  }
  return { model: now, bands };
}

/** The model with the steps of one fold as one step. */
function withFold(model: PlayerModel, { first, last, from, to }: Fold, words: string): PlayerModel {
  const { steps, layout } = model;
  const up = to - from - bandHeight;
  const indexOf = (index: number): number => (index < first ? index : index <= last ? first : index - (last - first));
  const heightAt = (y: number): number =>
    y <= from ? y : y >= to ? y - up : from + ((y - from) * bandHeight) / (to - from);
  const isIn = (y: number): boolean => y > from && y < to;
  const moved = <Item extends { readonly event: number; readonly y: number }>(
    items: readonly Item[],
  ): readonly Item[] =>
    items.flatMap((item) => (isIn(item.y) ? [] : [{ ...item, event: indexOf(item.event), y: heightAt(item.y) }]));
  const spans = <Item extends { readonly y1: number; readonly y2: number }>(items: readonly Item[]): readonly Item[] =>
    items.map((item) => ({ ...item, y1: heightAt(item.y1), y2: heightAt(item.y2) }));
  const withEvent = <Item extends { readonly event: number }>(items: readonly Item[]): readonly Item[] =>
    items.map((item) => ({ ...item, event: indexOf(item.event) }));
  const band: Step = {
    at: steps[first]!.at,
    event: steps[first]!.event,
    y: from + bandHeight / 2,
    text: words,
    changes: [],
    log: [{ lane: -1, text: words }],
  };
  return {
    ...model,
    first: indexOf(model.first),
    steps: [...steps.slice(0, first), band, ...steps.slice(last + 1).map((step) => ({ ...step, y: step.y - up }))],
    layout: {
      ...layout,
      height: layout.height - up,
      bottom: layout.bottom - up,
      ticks: layout.ticks.flatMap((tick) => (isIn(tick.y) ? [] : [{ ...tick, y: heightAt(tick.y) }])),
      cuts: [
        ...layout.cuts
          .filter(({ y1, y2 }) => !isIn((y1 + y2) / 2))
          .map((cut) => ({ ...cut, y1: heightAt(cut.y1), y2: heightAt(cut.y2) })),
        { y1: from + 14, y2: from + bandHeight, text: "" },
      ],
      lines: spans(layout.lines),
      walls: withEvent(spans(layout.walls)),
      bars: withEvent(spans(layout.bars)),
      arrows: spans(layout.arrows.filter(({ sent, ended }) => sent < first || ended > last || ended < 0)).map(
        (arrow) => ({
          ...arrow,
          sent: indexOf(arrow.sent),
          ended: arrow.ended < 0 ? -1 : indexOf(arrow.ended),
        }),
      ),
      marks: moved(layout.marks),
      labels: [
        ...moved(layout.labels),
        { event: first, text: words, x: layout.left + 10, y: from + 13, tone: "ink", lane: -1 },
      ],
    },
  };
}
