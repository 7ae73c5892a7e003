/** The form of a drawing that Jupyter shows in a notebook which is not trusted. `from-jupyter.ts` turns it back. */
import { vegaLiteMime } from "./display";
import type { JsonObject } from "./json";

/**
 * Replaces an output's SVG by an HTML image. Until a notebook is trusted, Jupyter shows such an image, but no SVG. It
 * draws charts from their Vega-Lite specification.
 */
export function svgAsImage(bundle: JsonObject): JsonObject {
  const { "image/svg+xml": svg, ...data } = bundle;
  if (typeof svg !== "string" || "text/html" in data || vegaLiteMime in data) return bundle;
  const escape = (character: string): string =>
    `%${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`;
  // A browser drops the line ends in an address. They keep the lines of the file short.
  const encoded = svg.replaceAll(/[%#&'\t\r\n]/g, escape).replaceAll("%0A", "%0A\n");
  const alt = (/aria-label="([^"]*)"/.exec(svg)?.[1] ?? "").replaceAll("'", "&#39;");
  return { ...data, "text/html": `<img data-distlab-svg alt='${alt}' src='data:image/svg+xml,${encoded}'>` };
}
