/** Applies a theme's colours to a chart's Vega-Lite specification. Used by the SVG renderer and by the page. */
import type { Colour } from "../theme";
import { neutralColour, nodeColour, nodeColours, seriesColour } from "../theme";
import type { Json, Spec } from "./channels";

/**
 * Returns a copy of a chart's specification with the series' colours replaced by a theme's.
 * @param colourOf the value of `n1` to `n8` (series) and `soft` (published values) in the theme
 */
export function recoloured(spec: Json, colourOf: (colour: Colour) => string): Json {
  const replacements = new Map<string, string>([[neutralColour, colourOf("soft")]]);
  for (let index = 0; index < nodeColours; index++) replacements.set(seriesColour(index), colourOf(nodeColour(index)));
  const replaceColours = (value: Json): Json => {
    if (typeof value === "string") return replacements.get(value) ?? value;
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map((item: Json) => replaceColours(item));
    return Object.fromEntries(Object.entries(value as Spec).map(([field, item]) => [field, replaceColours(item)]));
  };
  return replaceColours(spec);
}
