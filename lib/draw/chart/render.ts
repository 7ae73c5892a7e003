/**
 * Renders charts as SVG with Vega, in this process. Vega is large, so it is loaded on first use. The SVG is then made
 * deterministic: Vega numbers its ids per process, and writes more digits than machines agree on.
 */
import { requireIfPresent, requireOptional } from "../../bundler/optional";
import { formatCoordinate } from "../element";
import { textWidth } from "../measure";
import type { Colour } from "../theme";
import { colourValue, drawnColours, plainFont, styleSheet } from "../theme";
import { escaped } from "../element";
import type { Json, Spec } from "./channels";
import { recoloured } from "./recolour";

/** The part of vega that is used. */
interface Vega {
  parse(spec: unknown): unknown;
  View: new (runtime: unknown, options: { renderer: string; logLevel: number }) => View;
  SVGStringRenderer: new () => Renderer;
  Warn: number;
  readonly textMetrics: { width(item: TextItem, text: string): number };
}

interface TextItem {
  readonly fontSize?: number;
  readonly fontWeight?: string | number;
}

interface View {
  run(): void;
  finalize(): void;
  origin(): [number, number];
  padding(): { left: number; right: number; top: number; bottom: number };
  scenegraph(): { readonly root: unknown };
  /** The size of the plot with its axes. These are private, but vega's public API for them is asynchronous. */
  readonly _viewWidth: number;
  readonly _viewHeight: number;
}

interface Renderer {
  initialize(element: null, width: number, height: number, origin: [number, number]): Renderer;
  render(root: unknown): Renderer;
  svg(): string;
}

interface VegaLite {
  compile(spec: unknown): { readonly spec: unknown };
}

interface Libraries {
  readonly vega: Vega;
  readonly vegaLite: VegaLite;
}

/** The course's bundle of Vega 6 (app/bin/build-charts.mjs), as a clone finds it and as an installed course does. */
const bundlePaths = ["distlab-app/dist/vega.cjs", "../../../../app/dist/vega.cjs"];

/** Outside the course, the installed packages draw. They must be of version 5, because `require` cannot load Vega 6. */
function findLibraries(): Libraries {
  for (const path of bundlePaths) {
    const bundle = requireIfPresent(__filename, path);
    if (bundle !== undefined) return bundle as Libraries;
  }
  const advice = "the picture of a chart needs it: npm install vega@5 vega-lite@5";
  const load = (name: string): unknown => requireOptional(__filename, name, advice);
  try {
    return { vega: load("vega") as Vega, vegaLite: load("vega-lite") as VegaLite };
  } catch (error) {
    if (!String((error as { readonly code?: unknown }).code).startsWith("ERR_REQUIRE_")) throw error;
    throw new Error(`require cannot load the installed vega; ${advice}`, { cause: error });
  }
}

let cachedLibraries: Libraries | undefined;

function loadLibraries(): Libraries {
  if (!cachedLibraries) {
    cachedLibraries = findLibraries();
    // Vega measures with a canvas where one is installed and guesses elsewhere: our own metric gives the same picture
    // everywhere.
    cachedLibraries.vega.textMetrics.width = ({ fontSize = 11, fontWeight }, text) =>
      textWidth(text, fontSize, fontWeight === "bold" || Number(fontWeight) >= 600);
  }
  return cachedLibraries;
}

/** Renders a Vega-Lite specification as an SVG that supports both the light and the dark theme. */
export function svgOf(spec: Spec, description: string): string {
  const { vega, vegaLite } = loadLibraries();
  const view = new vega.View(vega.parse(vegaLite.compile(applyLightTheme(spec)).spec), {
    renderer: "none",
    logLevel: vega.Warn,
  });
  view.run();
  const { left, right, top, bottom } = view.padding();
  const [x, y] = view.origin();
  const renderer = new vega.SVGStringRenderer();
  renderer.initialize(null, view["_viewWidth"] + left + right, view["_viewHeight"] + top + bottom, [x + left, y + top]);
  const svg = renderer.render(view.scenegraph().root).svg();
  view.finalize();
  return postprocessSvg(svg, description);
}

const lightColour = (colour: Colour): string => colourValue(colour, "light");
const fonts = `Inter, "Segoe UI", system-ui, "Helvetica Neue", Arial, sans-serif`;

/** Applies the light theme's colours. The SVG's style sheet matches these values and overrides them with the page's. */
function applyLightTheme(spec: Spec): Spec {
  const baseConfig = spec["config"] as Spec;
  const merge = (name: string, overrides: Spec): Spec => ({ ...(baseConfig[name] as Spec | undefined), ...overrides });
  const textStyle = {
    labelColor: lightColour("soft"),
    titleColor: lightColour("ink"),
    labelFont: fonts,
    titleFont: fonts,
  };
  const config = {
    ...baseConfig,
    background: null,
    padding: 14,
    font: fonts,
    axis: merge("axis", {
      ...textStyle,
      gridColor: lightColour("line"),
      domainColor: lightColour("soft"),
      tickColor: lightColour("soft"),
      gridOpacity: 1,
    }),
    legend: merge("legend", textStyle),
    title: merge("title", {
      color: spec["title"] && isCaption(spec["title"]) ? lightColour("soft") : lightColour("ink"),
      subtitleColor: lightColour("soft"),
      font: fonts,
      subtitleFont: fonts,
    }),
    text: { color: lightColour("ink"), font: fonts },
  };
  return { ...(recoloured(spec, lightColour) as Spec), config };
}

/** Whether a Vega-Lite title is the caption under the chart. Only a caption sets `orient`. */
function isCaption(title: Json): boolean {
  return typeof title === "object" && title !== null && "orient" in title;
}

/** A halo in the background colour keeps text readable on top of lines. */
const haloCss = `.dl .mark-text.role-mark text{stroke:var(--dl-bg);stroke-width:3;stroke-linejoin:round;paint-order:stroke}`;

/** Adds the style sheet and the alt text, drops unneeded attributes, and rounds coordinates. */
function postprocessSvg(svg: string, description: string): string {
  const usedColours = new Set<Colour>([
    "soft",
    "line",
    ...drawnColours.filter((colour) => svg.includes(lightColour(colour))),
  ]);
  const background = `<rect fill="${lightColour("bg")}" width="100%" height="100%" rx="6"/>`;
  const head = `<title>${escaped(description)}</title><style>${styleSheet(usedColours, haloCss)}</style>${background}`;
  return svg
    .replace(/ class="marks"/, ` class="dl" role="img" aria-label="${escaped(description)}"`)
    .replace(/ xmlns:xlink="[^"]*" version="1\.1"/, "")
    .replace(/^<svg[^>]*>/, (openingTag) => openingTag + head)
    .replace(/ (?:role|aria-roledescription|aria-hidden|pointer-events|stroke-miterlimit)="(?!img)[^"]*"/g, "")
    .replace(/ font-family="[^"]*"/g, "")
    .replace(/^<svg/, `<svg font-family="${plainFont}"`)
    .replace(/<path class="(?:background|foreground)"[^>]*\/>/g, "")
    .replace(/<text[^>]* opacity="0"[^>]*>[^<]*<\/text>/g, "")
    .replace(/ (?!aria-label)[\w-]+="[^"]*"/g, roundCoordinates);
}

/** Rounds the coordinates in an attribute. Visible text, such as 0.003, must not be passed here. */
const roundCoordinates = (attribute: string): string =>
  attribute.replace(/-?\d+\.\d{3,}(?:e-\d+)?/g, (digits) => formatCoordinate(Number(digits)));
