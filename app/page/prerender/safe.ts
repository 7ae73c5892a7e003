/**
 * Sanitizes a notebook's HTML and SVG for prerendering, with short allowlists of tags and attributes in plain syntax.
 * Everything else is left out until the browser renders it with the full sanitizer (../prose/safe.ts).
 */

interface Allowed {
  readonly tags: ReadonlySet<string>;
  readonly attributes: ReadonlySet<string>;
}

const listed = (words: string): ReadonlySet<string> => new Set(words.split(" "));

const html: Allowed = {
  tags: listed(
    "a b blockquote br caption code dd del details div dl dt em h1 h2 h3 h4 h5 h6 hr i img kbd li ol p pre s section " +
      "small span strong sub summary sup table tbody td tfoot th thead tr u ul",
  ),
  attributes: listed("align alt class colspan href id open rowspan scope src start title"),
};

/** Outputs may have inline styles, since they are shown in a shadow root. */
const outputs: Allowed = {
  tags: html.tags,
  attributes: new Set([...html.attributes, "style"]),
};

const drawings: Allowed = {
  tags: listed(
    "circle clippath defs desc ellipse g line lineargradient marker path polygon polyline rect stop style svg text " +
      "title tspan",
  ),
  attributes: listed(
    "aria-hidden aria-label aria-roledescription class clip-path cx cy d dominant-baseline dx dy fill fill-opacity " +
      "fill-rule font-family font-size font-style font-weight gradienttransform gradientunits height id marker-end " +
      "marker-start markerheight markerunits markerwidth offset opacity orient pointer-events points " +
      "preserveaspectratio r refx refy role rx ry stop-color stop-opacity stroke stroke-dasharray stroke-linecap " +
      "stroke-linejoin stroke-miterlimit stroke-opacity stroke-width text-anchor transform version viewbox width x x1 " +
      "x2 xmlns xmlns:xlink y y1 y2",
  ),
};

const plainTag = /^<\/?([a-z][a-z0-9]*)((?:\s+[a-z][\w:-]*(?:="[^"<]*")?)*)\s*\/?>$/i;
/** Allowed URLs: the web, mail, paths within the course, and inline images. */
const address = /^(?:https?:|mailto:|data:image\/(?:png|jpeg|gif|webp);|#|[\w.%/-]+(?:[?#]|$))/i;

function isAllowed(name: string, value: string, { attributes }: Allowed): boolean {
  if (!attributes.has(name)) return false;
  if (name === "href" || name === "src") return address.test(value) && !value.startsWith("//");
  if (name === "id") return value.startsWith("fn") || attributes === drawings.attributes;
  return !/url\(\s*["']?(?!#)/i.test(value);
}

/** Removes everything that begins with "<" and is not an allowed tag with allowed attributes. */
function clean(markup: string, allowed: Allowed): string {
  return markup.replace(/<(script|iframe|object|textarea|template)\b[^]*?<\/\1\s*>|<[^>]*(?:>|$)/gi, (tag) => {
    const [, name = "", attributes = ""] = plainTag.exec(tag) ?? [];
    if (!allowed.tags.has(name.toLowerCase())) return "";
    const given = attributes.matchAll(/([a-z][\w:-]*)(?:="([^"]*)")?/gi);
    return [...given].every(([, key = "", value = ""]) => isAllowed(key.toLowerCase(), value, allowed)) ? tag : "";
  });
}

function parsed(markup: string): DocumentFragment {
  const template = document.createElement("template");
  template.innerHTML = markup;
  return template.content;
}

export const safeProse = (markup: string): DocumentFragment => parsed(clean(markup, html));

/** Parses HTML, or returns null if sanitizing would change it. */
export function harmlessHtml(markup: string): DocumentFragment | null {
  return clean(markup, outputs) === markup ? parsed(markup) : null;
}

/** Parses SVG, or returns null if sanitizing would change it or it loads any resource. */
export function safeSvg(markup: string): SVGSVGElement | null {
  if (clean(markup, drawings) !== markup || /@import|@font-face|image-set|url\(\s*["']?(?!#)/i.test(markup))
    return null;
  return parsed(markup).querySelector("svg");
}
