/**
 * The output metadata with which JupyterLab draws a chart in the colours of its theme, also after the theme changes.
 */
import type { MimeBundle } from "../drawing";

const vegaLiteMimeType = "application/vnd.vegalite.v5+json";
const inheritedColour = "currentColor";
const textColours = { labelColor: inheritedColour, titleColor: inheritedColour };

/** Options of vega-embed. Only its SVG renderer inherits the page's text colour. */
const embedOptions = {
  renderer: "svg",
  config: {
    background: "transparent",
    axis: { ...textColours, domainColor: "#888", gridColor: "#888", tickColor: "#888" },
    header: textColours,
    legend: textColours,
    rule: { color: inheritedColour },
    text: { color: inheritedColour },
    title: { color: inheritedColour, subtitleColor: inheritedColour },
  },
};

export const chartMetadata = (data: MimeBundle): { readonly [mime: string]: unknown } =>
  vegaLiteMimeType in data ? { [vegaLiteMimeType]: { embed_options: embedOptions } } : {};

/** For a reader's own specification: expressions are interpreted, and tooltips are the browser's, which show only text. */
export const ownChartMetadata = (): { readonly [mime: string]: unknown } => ({
  [vegaLiteMimeType]: { embed_options: { ...embedOptions, ast: true, tooltip: false } },
});
