/**
 * The output metadata with which JupyterLab draws a chart in the colours of its theme, also after the theme changes.
 */
import type { MimeBundle } from "../drawing";

const vegaLite = "application/vnd.vegalite.v5+json";
const ink = "currentColor";
const text = { labelColor: ink, titleColor: ink };

/** Options of vega-embed. Only its SVG renderer inherits the page's text colour. */
const embedOptions = {
  renderer: "svg",
  config: {
    background: "transparent",
    axis: { ...text, domainColor: "#888", gridColor: "#888", tickColor: "#888" },
    header: text,
    legend: text,
    rule: { color: ink },
    text: { color: ink },
    title: { color: ink, subtitleColor: ink },
  },
};

export const chartMetadata = (data: MimeBundle): { readonly [mime: string]: unknown } =>
  vegaLite in data ? { [vegaLite]: { embed_options: embedOptions } } : {};
