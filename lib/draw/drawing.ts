/**
 * `Drawing`: a cell output with several representations, such as HTML or SVG. Plain text is always among them, because
 * some readers have only a terminal.
 */

/** Values by MIME type, as Jupyter's `display_data` wants them. */
export type MimeBundle = { readonly [mimeType: string]: unknown };

/** A table, a chart or a diagram. It is immutable, and always renders to the same bytes. */
export interface Drawing {
  /** All representations of the drawing, by MIME type, for a notebook to choose from. */
  toMimeBundle(): MimeBundle;
  /** The drawing as plain text, for a terminal. */
  toString(): string;
}

/** A drawing that can also be rendered as SVG. */
export interface Picture extends Drawing {
  /** A whole SVG document with both a light and a dark theme in it; it loads nothing. */
  toSvg(): string;
}

/** The renderers of a `Picture`. Each is called lazily, and at most once. */
interface PictureRenderers {
  readonly svg: () => string;
  readonly text: () => string;
  /** Further representations, such as Vega-Lite or HTML, that a notebook should prefer to the SVG. */
  readonly richer?: () => MimeBundle;
}

const inspectSymbol = Symbol.for("nodejs.util.inspect.custom");

/** Creates a `Picture` from its renderers. `console.log` prints it as plain text. */
export function picture(renderers: PictureRenderers): Picture {
  const svg = once(renderers.svg);
  const text = once(renderers.text);
  const richFormats = once(renderers.richer ?? (() => ({})));
  const drawing = {
    toSvg: svg,
    toString: text,
    toMimeBundle: () => ({ ...richFormats(), "image/svg+xml": svg(), "text/plain": text() }),
  };
  return Object.freeze(Object.defineProperty(drawing, inspectSymbol, { value: text }));
}

/** Creates a `Drawing` that has no SVG, such as a table. */
export function textual(renderRichFormats: () => MimeBundle, renderText: () => string): Drawing {
  const cachedText = once(renderText);
  const richFormats = once(renderRichFormats);
  const drawing = { toString: cachedText, toMimeBundle: () => ({ ...richFormats(), "text/plain": cachedText() }) };
  return Object.freeze(Object.defineProperty(drawing, inspectSymbol, { value: cachedText }));
}

/** Computes a value when it is first needed. */
export function once<Value>(compute: () => Value): () => Value {
  let cache: { readonly value: Value } | undefined;
  return () => (cache ??= { value: compute() }).value;
}
