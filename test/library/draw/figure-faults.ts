/** Reads the texts out of a figure's SVG, and finds those that cover each other or leave the picture. */
import { textWidth } from "../../../lib/draw/measure";
import type { Box } from "../../../lib/draw/space/labels";
import { inside, overlaps } from "../../../lib/draw/space/labels";

const numberIn = (tag: string, name: string): number => Number(new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1]);

export const widthOf = (svg: string): number => numberIn(svg, "width");

/** Inter is about nine tenths as wide as the upper bound that `textWidth` gives. */
export function textsIn(svg: string): readonly (Box & { readonly text: string })[] {
  const origins = [{ x: 0, y: 0 }];
  const tags = svg.matchAll(/<g transform="translate\((\S+) (\S+?)\)">|<\/g>|<text [^>]*>([^<]+)/g);
  return [...tags].flatMap(([tag, dx, dy, text]) => {
    const origin = origins.at(-1)!;
    if (dx !== undefined) origins.push({ x: origin.x + Number(dx), y: origin.y + Number(dy) });
    if (tag === "</g>") origins.pop();
    if (text === undefined) return [];
    const height = numberIn(tag, "font-size");
    const width =
      0.9 * textWidth(text.replaceAll("&quot;", '"').replaceAll(/&\w+;/g, "<"), height, tag.includes("font-weight"));
    const x = origin.x + numberIn(tag, "x") - (tag.includes('text-anchor="middle"') ? width / 2 : 0);
    return [{ text, x, y: origin.y + numberIn(tag, "y") - 0.8 * height, width, height }];
  });
}

export function layoutFaults(svg: string): readonly string[] {
  const texts = textsIn(svg);
  const picture = { x: 0, y: 0, width: widthOf(svg), height: numberIn(svg, "height") };
  return [
    ...(svg.includes("NaN") ? ["a coordinate is NaN"] : []),
    ...texts.filter((one) => !inside(one, picture)).map(({ text }) => `“${text}” leaves the picture`),
    ...texts.flatMap((one, index) =>
      texts
        .slice(index + 1)
        .filter((other) => overlaps(one, other))
        .map(({ text }) => `“${one.text}” covers “${text}”`),
    ),
  ];
}
