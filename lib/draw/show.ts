/**
 * `show`: displays a drawing under the running cell, in the course's kernel and in the Jupyter kernel tslab (whose own
 * `display` can send only one MIME type at a time). Elsewhere it prints the drawing as plain text.
 */
import { createRequire } from "node:module";
import { chartMetadata, ownChartMetadata } from "./chart/jupyter-theme";
import { isVegaLite, ownChart } from "./chart/custom-spec";
import type { Drawing, MimeBundle } from "./drawing";

interface DisplayData {
  readonly data: MimeBundle;
  readonly metadata: { readonly [field: string]: unknown };
  readonly transient: { readonly [field: string]: unknown };
}

/** The kernel's function that sends a cell's `display_data` message. */
type WriteDisplayData = (content: DisplayData, update: boolean) => void;

/** A Vega-Lite 5 specification whose data is inline, as in `data: { values: rows }`. */
type VegaLiteSpec = { readonly [property: string]: unknown } & (
  | { readonly mark: unknown }
  | { readonly layer: unknown }
  | { readonly concat: unknown }
  | { readonly hconcat: unknown }
  | { readonly vconcat: unknown }
  | { readonly spec: unknown }
);

/**
 * Shows a drawing, or a Vega-Lite specification of your own: in a notebook under the cell, elsewhere as text on
 * standard output. A specification has its rows in `data: { values }`, and no `url`, `href`, `usermeta` or image marks.
 * @throws RangeError or TypeError that names the wrong property of a specification
 */
export function show(drawing: Drawing | VegaLiteSpec): void {
  if (typeof (drawing as Partial<Drawing> | undefined)?.toMimeBundle === "function")
    return display(drawing as Drawing, chartMetadata);
  if (isVegaLite(drawing)) return display(ownChart(drawing), ownChartMetadata);
  throw new TypeError(
    `show got ${describeValue(drawing)}; it must be a drawing, such as spaceTime(run) or chart.line(…), or a Vega-Lite specification with a mark`,
  );
}

function display(drawing: Drawing, metadataOf: typeof chartMetadata): void {
  const write = findKernelWriter();
  if (!write) return console.log(drawing.toString());
  const data = drawing.toMimeBundle();
  write({ data, metadata: metadataOf(data), transient: {} }, false);
}

function describeValue(value: unknown): string {
  if (typeof value !== "object" || value === null) return String(value);
  return Array.isArray(value) ? "a list" : `an object with ${Object.keys(value).slice(0, 4).join(", ") || "no fields"}`;
}

/**
 * Finds the running kernel's display function, which exists only while a cell runs. The kernel may use another copy of
 * tslab than the library's, so this searches the loaded modules instead of importing it.
 */
function findKernelWriter(): WriteDisplayData | undefined {
  for (const [path, loadedModule] of Object.entries(createRequire(__filename).cache)) {
    if (!/[\\/]tslab[\\/]dist[\\/]jupyter\.js$/.test(path)) continue;
    const { lastWriteDisplayData } = (loadedModule?.exports ?? {}) as {
      lastWriteDisplayData?: WriteDisplayData | null;
    };
    if (lastWriteDisplayData) return lastWriteDisplayData;
  }
  return undefined;
}
