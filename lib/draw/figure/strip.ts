/** Puts frames side by side, each with its title and note. A single figure is a strip of one frame. */
import type { Box } from "../space/labels";
import { centreOf, point, union } from "./geometry";
import type { Kind } from "./sheet";
import { Sheet } from "./sheet";
import { block, largest } from "./text";
import type { FigureOptions } from "./types";

export interface Frame {
  readonly kind: Kind<FigureOptions>;
  readonly spec: FigureOptions;
}

interface DrawnFrame {
  readonly spec: FigureOptions;
  readonly sheet: Sheet;
  /** The bounds of all frames of its kind together. */
  readonly bounds: Box;
}

/** Frames of one kind are drawn together, so that things keep their places. */
export function drawFrames(frames: readonly Frame[], width: number): readonly DrawnFrame[] {
  const drawn = new Map<Frame, DrawnFrame>();
  for (const kind of new Set(frames.map((frame) => frame.kind))) {
    const alike = frames.filter((frame) => frame.kind === kind);
    const sheets = kind.draw(
      alike.map(({ spec }) => spec),
      width,
    );
    const bounds = union(sheets.map((sheet) => sheet.bounds));
    for (const [index, frame] of alike.entries()) drawn.set(frame, { spec: frame.spec, sheet: sheets[index]!, bounds });
  }
  return frames.map((frame) => drawn.get(frame)!);
}

const gutter = 28;
const frameWidthMin = 150;
const roomOf = (width: number, columns: number): number => Math.floor((width - gutter * (columns - 1)) / columns);

/** Arranges drawn frames in rows of `columns`, with thin lines between them. */
export function arrange(frames: readonly DrawnFrame[], columns: number, width: number): Sheet {
  const strip = new Sheet(width);
  const drawnWidth = largest(frames.map(({ bounds }) => bounds.width));
  const wrap = Math.max(drawnWidth, Math.min(roomOf(width, columns), 420));
  const all = frames.map((frame) => ({
    ...frame,
    title: block(frame.spec.title, "name", "ink", wrap),
    note: block(frame.spec.note, "label", "soft", wrap),
  }));
  const needed = largest(
    all.flatMap(({ title, note }) => [title.width, note.width]),
    drawnWidth,
  );
  // Frames that have room to spare move apart.
  const each = columns === 1 ? needed : Math.max(needed, Math.min(needed + 44, roomOf(width, columns)));
  for (let first = 0; first < all.length; first += columns) {
    const row = all.slice(first, first + columns);
    const top = first === 0 ? 0 : strip.bottom + gutter;
    const ruleY = top - gutter / 2;
    if (first > 0)
      strip.line(point(-each / 2, ruleY), point((columns - 1) * (each + gutter) + each / 2, ruleY), { stroke: "line" });
    const pictureTop = top + largest(row.map(({ title }) => title.height && title.height + 10));
    const shifts = row.map(
      ({ bounds }) =>
        pictureTop - Math.min(...row.filter((one) => one.bounds === bounds).map(({ sheet }) => sheet.bounds.y)),
    );
    const noteTop = largest(row.map(({ sheet }, column) => sheet.bottom + shifts[column]!)) + 10;
    for (const [column, { sheet, bounds, title, note }] of row.entries()) {
      const x = column * (each + gutter);
      strip.write(title, x, top);
      strip.paste(sheet, x - centreOf(bounds).x, shifts[column]!);
      strip.write(note, x, noteTop);
    }
    const { bottom } = strip;
    for (let column = 1; column < row.length; column++) {
      const x = (column - 0.5) * (each + gutter);
      strip.line(point(x, top), point(x, bottom), { stroke: "line" });
    }
  }
  return strip;
}

/** Draws as many frames in a row as fit without being squeezed, in rows of similar length. */
export function drawStrip(frames: readonly Frame[], width: number): Sheet {
  const counts = new Set(frames.map((_, rows) => Math.ceil(frames.length / (rows + 1))));
  for (const columns of counts) {
    const room = roomOf(width, columns);
    if (columns === 1 || room < frameWidthMin) continue;
    const drawn = drawFrames(frames, room);
    if (drawn.every(({ sheet, bounds }) => !sheet.isSqueezed && bounds.width <= room + 6))
      return arrange(drawn, columns, width);
  }
  return arrange(drawFrames(frames, width), 1, width);
}
