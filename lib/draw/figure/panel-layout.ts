/**
 * Lays out a figure as a strip: frames (panels) side by side, each with its title and note. A simple figure is a strip
 * of one frame.
 */
import type { Box } from "../space/labels";
import { centreOf, point, union } from "./geometry";
import type { FigureKind } from "./drawing-surface";
import { Sheet } from "./drawing-surface";
import { textBlock, largest } from "./text";
import type { FigureOptions } from "./types";

export interface Frame {
  /** The renderer for this kind of figure, such as logs or a ring. */
  readonly kind: FigureKind<FigureOptions>;
  /** The validated options that say what the frame shows. */
  readonly spec: FigureOptions;
}

interface DrawnFrame {
  readonly spec: FigureOptions;
  /** The drawing surface with the frame's shapes. */
  readonly sheet: Sheet;
  /** The union of the bounds of all frames of the same kind. */
  readonly bounds: Box;
}

/** Lets each kind adapt its frames to each other. */
export function alignFrames(frames: readonly Frame[]): readonly Frame[] {
  const alignedFrames = [...frames];
  for (const kind of new Set(frames.map((frame) => frame.kind))) {
    const indexes = frames.flatMap((frame, index) => (frame.kind === kind ? index : []));
    const specs = kind.align?.(indexes.map((index) => frames[index]!.spec)) ?? [];
    for (const [rank, spec] of specs.entries()) alignedFrames[indexes[rank]!] = { kind, spec };
  }
  return alignedFrames;
}

/** Draws the frames. All frames of one kind share a layout, so that an item has the same position in each. */
export function drawFrames(frames: readonly Frame[], width: number): readonly DrawnFrame[] {
  const drawnFrames = new Map<Frame, DrawnFrame>();
  for (const kind of new Set(frames.map((frame) => frame.kind))) {
    const framesOfKind = frames.filter((frame) => frame.kind === kind);
    const sheets = kind.draw(
      framesOfKind.map(({ spec }) => spec),
      width,
    );
    const bounds = union(sheets.map((sheet) => sheet.bounds));
    for (const [index, frame] of framesOfKind.entries())
      drawnFrames.set(frame, { spec: frame.spec, sheet: sheets[index]!, bounds });
  }
  return frames.map((frame) => drawnFrames.get(frame)!);
}

const gutter = 28;
const minFrameWidth = 150;
const widthPerColumn = (width: number, columns: number): number =>
  Math.floor((width - gutter * (columns - 1)) / columns);

/** Arranges drawn frames in rows of `columns`, with thin lines between them. */
export function arrange(frames: readonly DrawnFrame[], columns: number, width: number): Sheet {
  const strip = new Sheet(width);
  const drawnWidth = largest(frames.map(({ bounds }) => bounds.width));
  const wrapWidth = Math.max(drawnWidth, Math.min(widthPerColumn(width, columns), 420));
  const titledFrames = frames.map((frame) => ({
    ...frame,
    title: textBlock(frame.spec.title, "name", "ink", wrapWidth),
    note: textBlock(frame.spec.note, "label", "soft", wrapWidth),
  }));
  const contentWidth = largest(
    titledFrames.flatMap(({ title, note }) => [title.width, note.width]),
    drawnWidth,
  );
  // Widen the columns a little if there is space to spare.
  const columnWidth =
    columns === 1 ? contentWidth : Math.max(contentWidth, Math.min(contentWidth + 44, widthPerColumn(width, columns)));
  for (let first = 0; first < titledFrames.length; first += columns) {
    const row = titledFrames.slice(first, first + columns);
    const top = first === 0 ? 0 : strip.bottom + gutter;
    const dividerY = top - gutter / 2;
    if (first > 0)
      strip.line(
        point(-columnWidth / 2, dividerY),
        point((columns - 1) * (columnWidth + gutter) + columnWidth / 2, dividerY),
        { stroke: "line" },
      );
    const pictureTop = top + largest(row.map(({ title }) => title.height && title.height + 10));
    const shifts = row.map(
      ({ bounds }) =>
        pictureTop - Math.min(...row.filter((frame) => frame.bounds === bounds).map(({ sheet }) => sheet.bounds.y)),
    );
    const noteTop = largest(row.map(({ sheet }, column) => sheet.bottom + shifts[column]!)) + 10;
    for (const [column, { sheet, bounds, title, note }] of row.entries()) {
      const x = column * (columnWidth + gutter);
      strip.write(title, x, top);
      strip.paste(sheet, x - centreOf(bounds).x, shifts[column]!);
      strip.write(note, x, noteTop);
    }
    const { bottom } = strip;
    for (let column = 1; column < row.length; column++) {
      const x = (column - 0.5) * (columnWidth + gutter);
      strip.line(point(x, top), point(x, bottom), { stroke: "line" });
    }
  }
  return strip;
}

/** Draws as many frames in a row as fit without being squeezed, in rows of similar length. */
export function drawStrip(frames: readonly Frame[], width: number): Sheet {
  const columnCounts = new Set(frames.map((_, rows) => Math.ceil(frames.length / (rows + 1))));
  for (const columns of columnCounts) {
    const columnWidth = widthPerColumn(width, columns);
    if (columns === 1 || columnWidth < minFrameWidth) continue;
    const drawnFrames = drawFrames(frames, columnWidth);
    if (drawnFrames.every(({ sheet, bounds }) => !sheet.isSqueezed && bounds.width <= columnWidth + 6))
      return arrange(drawnFrames, columns, width);
  }
  return arrange(drawFrames(frames, width), 1, width);
}
