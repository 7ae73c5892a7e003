/**
 * Draws charts with vega-embed. Specifications are untrusted: expressions are interpreted rather than compiled, no URL
 * is loaded, and `usermeta`, which could set embed options, is removed.
 */
import embed, { vega, type VisualizationSpec } from "vega-embed";
import { recoloured } from "../../../lib/draw/chart/recolour";
import { wrapped } from "../../../lib/draw/measure";
import { isObject, type Json, type JsonObject } from "../../notebook/json";

// Vega's declarations lack these two functions.
const { randomLCG, setRandom } = vega as unknown as {
  readonly randomLCG: (seed: number) => () => number;
  readonly setRandom: (random: () => number) => void;
};

/** A Vega loader that refuses to load, and records the attempt. Links must be HTTP(S), and open in a new tab. */
class BlockingLoader {
  wasLoadAttempted = false;

  load = (): Promise<never> => {
    this.wasLoadAttempted = true;
    return Promise.reject(new Error("charts may not load files"));
  };

  http = this.load;
  file = this.load;

  sanitize = async (uri: string, { context }: { context?: string }): Promise<Record<string, string>> => {
    if (context === "image" && /^data:image\/(?:png|jpeg|gif|webp);base64,/.test(uri)) return { href: uri };
    if (context === "href" && /^https?:\/\//i.test(uri)) {
      return { href: uri, target: "_blank", rel: "noopener noreferrer" };
    }
    throw new Error("charts may not open this address");
  };
}

function cssVariable(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

function fontOf(name: string): string {
  return cssVariable(name).replaceAll('"', "'");
}

/** Vega defaults with the page's fonts and colours. */
function pageConfig(): JsonObject {
  const textColour = cssVariable("--ink");
  const mutedColour = cssVariable("--soft");
  const lineColour = cssVariable("--line");
  const font = fontOf("--font-ui");
  const labelStyle = { labelColor: mutedColour, titleColor: textColour, labelFont: font, titleFont: font };
  return {
    background: "transparent",
    font,
    axis: {
      ...labelStyle,
      labelFontSize: 12,
      titleFontSize: 13,
      titleFontWeight: 600,
      gridColor: lineColour,
      domainColor: lineColour,
      tickColor: lineColour,
    },
    legend: { ...labelStyle, labelFontSize: 12, titleFontSize: 12 },
    header: labelStyle,
    title: {
      color: textColour,
      subtitleColor: mutedColour,
      font,
      subtitleFont: font,
      anchor: "start",
      fontSize: 15,
      fontWeight: 600,
    },
    text: { color: textColour, font },
    view: { stroke: "transparent" },
    rule: { color: mutedColour },
    mark: { color: cssVariable("--n1") },
    range: { category: ["--n1", "--n2", "--n3", "--n4", "--n5"].map((name) => cssVariable(name)) },
  };
}

/** The space that is available to a chart, in pixels. */
export interface ChartSpace {
  readonly width: number;
  /** The plot's maximum height, without axes and caption. */
  readonly plotHeight: number;
}

const fittedTo = (width: number): JsonObject => ({ width, autosize: { type: "fit-x", contains: "padding" } });

/**
 * Fits a chart made by the course's library to the available space, so that its text is not scaled down on a phone and
 * its titles wrap.
 */
function fitToSpace(spec: JsonObject, { width: availableWidth, plotHeight }: ChartSpace): JsonObject {
  const { width, height, layer, autosize, title } = spec;
  if (width === "container" && availableWidth > 0) return { ...spec, ...fittedTo(availableWidth) };
  if (typeof width !== "number" || layer === undefined || autosize !== undefined || availableWidth <= 0) return spec;
  const wrapTitle = (text: Json | undefined, fontSize: number): readonly string[] =>
    wrapped([text].flat().join(" "), availableWidth - 16, fontSize);
  const titles =
    isObject(title) && availableWidth < width + 60
      ? {
          title: {
            ...title,
            text: wrapTitle(title["text"], Number(title["fontSize"] ?? 16)),
            ...(title["subtitle"] === undefined ? {} : { subtitle: wrapTitle(title["subtitle"], 12) }),
          },
        }
      : {};
  return {
    ...spec,
    ...titles,
    ...(typeof height === "number" && { height: Math.min(height, plotHeight) }),
    ...fittedTo(availableWidth),
  } as JsonObject;
}

/** Makes a chart one image for screen readers, which pass over the name of Vega's `graphics-document`. */
function nameAsImage(container: HTMLElement): void {
  const drawing = container.querySelector("svg")!;
  container.removeAttribute("aria-roledescription");
  drawing.setAttribute("aria-hidden", "true");
  // An image would hide the inputs that a specification has bound to its parameters.
  container.setAttribute("role", container.querySelector("input, select") === null ? "img" : "group");
}

/** Whether Vega-Lite can fit a specification to a width, which it cannot for several plots. */
function isOnePlot({ mark, layer, encoding }: JsonObject): boolean {
  const hasFacets = isObject(encoding) && ["facet", "row", "column"].some((channel) => channel in encoding);
  return (mark ?? layer) !== undefined && !hasFacets;
}

/** Draws a chart into `container`, and returns a cleanup function. */
export async function drawChart(
  container: HTMLElement,
  spec: JsonObject,
  mode: "vega-lite" | "vega",
  description: string,
  space: ChartSpace,
): Promise<() => void> {
  // Without `$schema`, vega-embed does not warn that a specification of version 5 is drawn by version 6.
  const { usermeta: _, $schema: _schema, ...chart } = mode === "vega-lite" ? fitToSpace(spec, space) : spec;
  const loader = new BlockingLoader();
  const describedSpec = chart["description"] === undefined && description !== "" ? { ...chart, description } : chart;
  // Replace the library's colours, which suit any background, with the theme's.
  const themedSpec = recoloured(describedSpec, (name) => cssVariable(`--${name}`));
  setRandom(randomLCG(1));
  const { finalize } = await embed(container, structuredClone(themedSpec) as unknown as VisualizationSpec, {
    mode,
    ast: true,
    actions: false,
    renderer: "svg",
    tooltip: { theme: "custom" },
    config: pageConfig() as never,
    loader: loader as never,
    defaultStyle: false,
  });
  if (loader.wasLoadAttempted) {
    finalize();
    container.replaceChildren();
    throw new Error("its data comes from an address, and charts in notebooks may not load anything");
  }
  const isTooWide = space.width > 0 && Number(container.querySelector("svg")?.getAttribute("width")) > space.width;
  if (isTooWide && isOnePlot(chart) && !isObject(chart["autosize"])) {
    finalize();
    return drawChart(container, { ...spec, ...fittedTo(space.width) }, mode, description, space);
  }
  // Several plots scroll, because their letters would shrink with them.
  if (!isOnePlot(chart)) container.querySelector("svg")!.style.maxWidth = "none";
  nameAsImage(container);
  return finalize;
}
