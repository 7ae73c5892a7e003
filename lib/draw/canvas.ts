/** The parts that diagrams share: the SVG root, font sizes, and the styling of labels and message arrows. */
import type { Shape } from "./element";
import { element, written } from "./element";
import { textWidth } from "./measure";
import type { Colour } from "./theme";
import { filled, plainFont, styleSheet } from "./theme";

/** Font styles. They are attributes, as colours are: see `theme.ts`. */
export const letters = {
  label: { "font-size": 11.5 },
  tick: { "font-size": 11 },
  strong: { "font-weight": 650 },
} as const;

/** The root `<svg>` element, with an accessible title and description, both themes, and a background. */
export function canvas(
  size: { readonly width: number; readonly height: number },
  words: { readonly title: string; readonly description: string },
  colours: ReadonlySet<Colour>,
  parts: readonly Shape[],
): Shape {
  const { width, height } = size;
  return element(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      class: "dl",
      viewBox: `0 0 ${written(width)} ${written(height)}`,
      width,
      height,
      "font-family": plainFont,
      ...letters.label,
      role: "img",
      "aria-label": `${words.title}. ${words.description}`,
    },
    element("title", {}, words.title),
    element("desc", {}, words.description),
    element("style", {}, styleSheet(colours)),
    element("rect", { ...filled("bg"), width, height, rx: 6 }),
    ...parts,
  );
}

/** Labels that may cross lines: a strip of the background colour lies behind each, and the style sheet adds a halo. */
export function onLines(labels: readonly Shape[]): Shape {
  const strips = labels.flatMap(({ attributes: { x, y, "font-weight": weight }, children: [text] }) => {
    const width = Math.ceil(textWidth(String(text), letters.label["font-size"] * 0.94, weight !== undefined));
    return `M${written(Number(x) - 1)} ${written(Number(y) - 10)}h${width}v13h-${width}z`;
  });
  const strip = element("path", { ...filled("bg"), opacity: 0.75, d: strips.join("") });
  return element("g", { class: "halo" }, strips.length > 0 && strip, ...labels);
}

/** Messages are filled and stroked, so that a line and its head are one path. */
export function asMessages(arrows: readonly Shape[]): Shape {
  return element("g", { "stroke-width": 1.5, "stroke-linejoin": "round" }, ...arrows);
}
