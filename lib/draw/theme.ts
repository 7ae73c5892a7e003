/**
 * The colours and fonts of all drawings.
 *
 * A drawing may appear in the course's page, which defines its colours as CSS variables, in another light or dark page,
 * or as a standalone image. So every drawing contains both themes, prefers the page's variables if they exist, and has
 * its own background. A viewer that ignores CSS gets the light theme.
 *
 * The nodes' colours are distinguishable with any of the common colour-vision deficiencies (test/library/draw measures this).
 * They are also used for text, so they have a contrast of at least 4.5 to the background in both themes. Red is not
 * among them: it means crash, loss and violation.
 */

/** The names of the colours that drawings use, with the page's variable for each, and light and dark values. */
const colours = {
  bg: ["--bg", "#fbfaf7", "#15171b"],
  panel: ["--panel", "#ffffff", "#1c1f24"],
  ink: ["--ink", "#1d1f23", "#e8e6e1"],
  soft: ["--soft", "#5c626c", "#a2a8b3"],
  line: ["--line", "#e4e1d8", "#2e323a"],
  accent: ["--accent", "#2155a8", "#8ab4f8"],
  good: ["--good", "#1f7a4d", "#6fd3a0"],
  bad: ["--bad", "#b3261e", "#ff8a80"],
  warn: ["--warn", "#8a5800", "#f0b95b"],
  n1: ["--n1", "#0072b3", "#5cb1e3"],
  n2: ["--n2", "#b35202", "#f69c3f"],
  n3: ["--n3", "#23714e", "#51cfaa"],
  n4: ["--n4", "#a6478a", "#dc8dc7"],
  n5: ["--n5", "#695300", "#dbc84b"],
  n6: ["--n6", "#5a55b7", "#a9a5f7"],
  n7: ["--n7", "#00747f", "#4cd2e3"],
  n8: ["--n8", "#845130", "#cda38e"],
} as const satisfies Record<string, readonly [page: string, light: string, dark: string]>;

export type Colour = keyof typeof colours;

/** How many hues there are for nodes and series. */
export const nodeColours = 8;

/** The colour of the node at `index`: after the hues come black and grey, and then the first hue again. */
export function nodeColour(index: number): Colour {
  const slot = index % (nodeColours + 2);
  return slot < nodeColours ? (`n${slot + 1}` as Colour) : slot === nodeColours ? "ink" : "soft";
}

/** The palette index of a node named A to H, which is the same in every figure and run. */
export const hueOfLetter = (name: string): number | undefined =>
  /^[A-H]$/.test(name) ? "ABCDEFGH".indexOf(name) : undefined;

/** Gives each name an index for `nodeColour`: A to H get their usual ones, and other names the unused ones, in order. */
export function huesOf(names: readonly string[]): (name: string) => number {
  const used = new Set(names.map(hueOfLetter));
  const others = [...new Set(names)].filter((name) => hueOfLetter(name) === undefined);
  const free = Array.from({ length: names.length }, (_, hue) => hue).filter((hue) => !used.has(hue));
  const hues = new Map(others.map((name, index) => [name, free[index]]));
  return (name) => hueOfLetter(name) ?? hues.get(name) ?? 0;
}

/** A colour's value in the light or the dark theme, for renderers without CSS variables. */
export function colourValue(colour: Colour, theme: "light" | "dark"): string {
  return colours[colour][theme === "light" ? 1 : 2];
}

/** All colour names, for example to find their values in an SVG from vega. */
export const drawnColours: readonly Colour[] = Object.keys(colours) as Colour[];

/**
 * The colours of series in a chart's specification, which may be rendered on any background: of medium lightness, with
 * a contrast of at least 3 to 1 against white and against near-black.
 */
const seriesPalette = ["#2296d6", "#db752b", "#2f936f", "#c263a5", "#8f7400", "#7c77dd", "#0995a6", "#ad7752"] as const;

export function seriesColour(index: number): string {
  return seriesPalette[index % seriesPalette.length]!;
}

/** The colour of a chart's reference values (from a paper, say) and error bars, readable on any background. */
export const neutralColour = "#7d848f";

/** The fallback font for viewers that strip the style sheet. */
export const plainFont = "Inter,system-ui,sans-serif";

const font = `var(--font-ui,Inter,"Segoe UI",system-ui,"Helvetica Neue",Arial,sans-serif)`;

/**
 * The `fill` attribute for a colour, with its light-theme value. Shapes use attributes because some viewers, such as
 * GitHub's, strip all styles. The style sheet selects shapes by these attributes, and applies the current theme.
 */
export function filled(colour: Colour): { readonly fill: string } {
  return { fill: colours[colour][1] };
}

/** Like `filled`, for a shape's stroke. */
export function stroked(colour: Colour): { readonly stroke: string } {
  return { stroke: colours[colour][1] };
}

function cssVariables(theme: "light" | "dark", usedColours: readonly Colour[]): string {
  return usedColours.map((name) => `--dl-${name}:var(${colours[name][0]},${colourValue(name, theme)})`).join(";");
}

/** The style sheet of a drawing whose root has the class `dl`. Only the colours that are used are in it. */
export function styleSheet(usedColours: ReadonlySet<Colour>, extraCss = ""): string {
  const names = drawnColours.filter((name) => usedColours.has(name) || name === "bg" || name === "ink");
  const rules = names.flatMap((name) =>
    ["fill", "stroke"].map((property) => `.dl [${property}="${colours[name][1]}"]{${property}:var(--dl-${name})}`),
  );
  return (
    `.dl{${cssVariables("light", names)};font-family:${font};font-variant-numeric:tabular-nums}` +
    `@media(prefers-color-scheme:dark){.dl{${cssVariables("dark", names)}}}` +
    rules.join("") +
    `.dl .halo{stroke:var(--dl-bg);stroke-width:4;stroke-linejoin:round;paint-order:stroke}${extraCss}`
  );
}
