/** Makes a `Figure` of frames: its SVG for wide and narrow screens, and its text form. */
import { OptionError } from "../../options/errors";
import { canvas } from "../canvas";
import { picture } from "../drawing";
import { markup } from "../element";
import { centreOf, union } from "./geometry";
import { Sheet } from "./sheet";
import type { Frame } from "./strip";
import { arrange, drawFrames, drawStrip } from "./strip";
import { block, withDetails } from "./text";
import type { Figure, FigureLayouts, FigureOptions } from "./types";
import { figureMimeType } from "./types";

const margin = 6;
/** The room for a figure in a chapter's column, and on a phone that is 390 pixels wide. */
const widths = { wide: 760, narrow: 340 };

type Content = FigureOptions & { readonly frames: readonly Frame[] };

const contents = new WeakMap<Figure, Content>();

/** @throws OptionError if the value is not a figure */
export function contentOf(figure: unknown, path: string): Content {
  const content = contents.get(figure as Figure);
  if (content === undefined) throw new OptionError(path, figure, "a figure, such as figure.logs({ … })");
  return content;
}

function describe({ frames, title = "", note = "" }: Content): string {
  const parts = frames.map(({ kind, spec }) =>
    [withDetails(spec.title ?? ""), ...kind.describe(spec), withDetails(spec.note ?? "")].filter(Boolean).join("\n"),
  );
  return [title, ...parts, note].filter(Boolean).join("\n\n");
}

function draw({ frames, title, note }: Content, width: number): Sheet {
  const sheet = drawStrip(frames, width);
  const { x } = centreOf(sheet.bounds);
  const heading = block(title, "name", "ink", width);
  sheet.write(heading, x, sheet.bounds.y - heading.height - 14);
  sheet.write(block(note, "label", "soft", width), x, sheet.bottom + 14);
  return sheet;
}

function svgOf(content: Content, drawn: Sheet, { bounds = drawn.bounds, caption = "" } = {}): string {
  const text = block(caption, "label", "ink", Math.max(bounds.width, 420));
  const width = Math.ceil(Math.max(bounds.width, text.width)) + 2 * margin;
  const height = Math.ceil(bounds.height) + (text.height && text.height + 14) + 2 * margin;
  const sheet = new Sheet(width);
  sheet.paste(drawn, width / 2 - centreOf(bounds).x, margin - bounds.y);
  sheet.write(text, width / 2, height - margin - text.height);
  const description = [caption, ...describe(content).split("\n")].filter(Boolean).join("; ").replaceAll(/ +/g, " ");
  return markup(
    canvas({ width, height }, { title: content.frames[0]!.kind.name, description }, sheet.colours, sheet.shapes),
  );
}

/** The steps of an animation share their layout, unless they are strips themselves. */
function drawSteps(steps: readonly Content[], width: number): readonly Sheet[] {
  if (steps.some(({ frames, title, note }) => frames.length > 1 || title || note))
    return steps.map((step) => draw(step, width));
  return drawFrames(
    steps.map(({ frames }) => frames[0]!),
    width,
  ).map((frame) => {
    frame.sheet.include(frame.bounds);
    return arrange([frame], 1, width);
  });
}

function layoutsOf(steps: readonly Content[], wide = drawSteps(steps, widths.wide)): readonly FigureLayouts[] {
  const boundsOf = (sheets: readonly Sheet[]) => ({ bounds: union(sheets.map(({ bounds }) => bounds)) });
  const narrow = boundsOf(wide).bounds.width > widths.narrow ? drawSteps(steps, widths.narrow) : undefined;
  return steps.map((step, index) => ({
    wide: svgOf(step, wide[index]!, boundsOf(wide)),
    ...(narrow && { narrow: svgOf(step, narrow[index]!, boundsOf(narrow)) }),
    ...(step.caption !== undefined && { caption: step.caption }),
  }));
}

export function figureOf(content: Content): Figure {
  const { caption = "" } = content;
  let drawn: Sheet | undefined;
  const wide = (): Sheet => (drawn ??= draw(content, widths.wide));
  const forms = picture({
    svg: () => svgOf(content, wide(), { caption }),
    text: () => [caption, describe(content)].filter(Boolean).join("\n\n"),
    richer: () => ({ [figureMimeType]: layoutsOf([content], [wide()])[0] }),
  });
  const toAnimation: Figure["toAnimation"] = (following) => {
    const steps = [content, ...following.map((one) => contentOf(one, "a step of the animation"))];
    const keys = steps.map((step) => JSON.stringify(step));
    const distinct = new Map(keys.map((key, index) => [key, steps[index]!]));
    const layouts = layoutsOf([...distinct.values()]);
    const byKey = new Map([...distinct.keys()].map((key, index) => [key, layouts[index]!]));
    return keys.map((key) => byKey.get(key)!);
  };
  const figure = Object.freeze(
    Object.defineProperties({ toAnimation }, Object.getOwnPropertyDescriptors(forms)),
  ) as Figure;
  contents.set(figure, content);
  return figure;
}
