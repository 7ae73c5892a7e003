/** The dots while the picture plays. They are on a canvas, because a change to an SVG would lay out the page in every frame. */
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { colourValue, drawnColours } from "../../../lib/draw/theme";
import { allGlyphs, marksAt, paintGlyphs, type Glyph } from "../../../lib/load/picture/dots";
import type { AnimationStage } from "../../../lib/load/picture/animation";
import type { Clock } from "./playback-clock";

/** Every mark fits within this distance of its centre. */
const reach = 6;

/** The current theme's value for each colour of a shape, as the style sheet would apply it. */
function paletteAt(element: Element): ReadonlyMap<unknown, string> {
  const style = getComputedStyle(element);
  return new Map(drawnColours.map((name) => [colourValue(name, "light"), style.getPropertyValue(`--dl-${name}`)]));
}

/** One mark as a small image, which is much faster to copy than to draw. */
function spriteOf(glyph: Glyph, scale: number, palette: ReadonlyMap<unknown, string>): HTMLCanvasElement {
  const { d, fill, stroke, "stroke-width": strokeWidth } = paintGlyphs(glyph, [{ x: reach, y: reach }]).attributes;
  const sprite = document.createElement("canvas");
  sprite.width = sprite.height = Math.ceil(2 * reach * scale);
  const context = sprite.getContext("2d")!;
  const path = new Path2D(String(d));
  context.scale(scale, scale);
  context.fillStyle = palette.get(fill) ?? String(fill);
  context.strokeStyle = palette.get(stroke) ?? String(stroke);
  context.lineWidth = Number(strokeWidth);
  context.lineCap = "round";
  // oxlint-disable-next-line unicorn/no-array-fill-with-reference-type -- a canvas's method, not an array's
  if (fill !== "none") context.fill(path);
  if (stroke !== undefined) context.stroke(path);
  return sprite;
}

export function MovingDots({ clock, stage }: { readonly clock: Clock; readonly stage: AnimationStage }): JSX.Element {
  const element = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const canvas = element.current!;
    const { width, height } = stage;
    const scale = devicePixelRatio * (canvas.getBoundingClientRect().width / width || 1);
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    const context = canvas.getContext("2d")!;
    const palette = paletteAt(canvas);
    const sprites = new Map(allGlyphs.map((glyph) => [glyph, spriteOf(glyph, scale, palette)]));
    const pixel = (position: number): number => Math.round((position - reach) * scale);
    return clock.atMs.subscribe((atMs) => {
      context.clearRect(0, 0, canvas.width, canvas.height);
      for (const [glyph, points] of marksAt(stage, atMs))
        for (const { x, y } of points) context.drawImage(sprites.get(glyph)!, pixel(x), pixel(y));
    });
  }, [clock, stage]);
  return <canvas ref={element} />;
}
