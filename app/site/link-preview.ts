/** Link previews for chat programs: Open Graph tags, and an image of the standard size. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import { xml } from "../course/xml";

const [width, height] = [1200, 630];

export interface Preview {
  readonly title: string;
  readonly description: string;
  /** The picture's file in the site. */
  readonly image: string;
  readonly imageText: string;
  /**
   * The page's file. Left out where links carry a cell or a run behind "#": a preview that follows `og:url` would lose
   * it.
   */
  readonly file?: string;
}

/** @param homepage the site's address: most chat programs show a picture only if its address is complete */
export function withPreview(page: string, preview: Preview, homepage: string | null): string {
  const facts = {
    "og:type": preview.file === undefined ? "article" : "website",
    "og:title": preview.title,
    "og:description": preview.description,
    ...(homepage === null || preview.file === undefined ? {} : { "og:url": homepage + preview.file }),
    "og:image": `${homepage ?? ""}${preview.image}`,
    "og:image:width": String(width),
    "og:image:height": String(height),
    "og:image:alt": preview.imageText,
  };
  const tags = [
    ...Object.entries(facts).map(([fact, content]) => `<meta property="${fact}" content="${xml(content)}" />`),
    '<meta name="twitter:card" content="summary_large_image" />',
  ];
  return page
    .replace("</title>", (end) => [end, ...tags].join("\n    "))
    .replace(/(name="description" content=")[^"]*/, (_, start: string) => start + xml(preview.description));
}

/** The most characters of a title that fit on one line beside a diagram. */
const titleLettersMax = 15;

function linesOf(title: string): readonly string[] {
  const lines: string[] = [];
  for (const word of title.split(" ")) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && longer.length <= titleLettersMax) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Three texts from top to bottom, and beside them a diagram, which may be empty. */
export function previewSvg(above: string, title: string, below: string, diagram: string): string {
  // Replace the diagram's style sheet, whose CSS variables resvg does not support. Its attributes have the same
  // colours.
  const plain = diagram
    .replace(/<style>[^]*?<\/style>/, "<style>.halo{stroke:#fbfaf7;stroke-width:4;paint-order:stroke}</style>")
    .replace(/^<svg[^>]*>/, (start) => {
      const box = /viewBox="[^"]*"/.exec(start)?.[0] ?? "";
      return `<svg x="520" y="20" width="660" height="590" ${box} font-size="12">`;
    });
  const lines = linesOf(title).map((line, at) => `<text x="56" y="${210 + 66 * at}">${xml(line)}</text>`);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="Inter">
<rect width="${width}" height="${height}" fill="#fbfaf7"/><rect width="14" height="${height}" fill="#2155a8"/>
<text x="56" y="100" font-size="28" fill="#5c626c">${xml(above)}</text>
<g font-family="Source Serif 4" font-size="56" fill="#1d1f23">${lines.join("")}</g>
<text x="56" y="550" font-size="30" fill="#2155a8">${xml(below)}</text>${plain}</svg>`;
}

let started: Promise<void> | undefined;

/** @returns a function that renders an SVG as a PNG, with the page's fonts */
export async function openPainter(root: string): Promise<(svg: string) => Uint8Array> {
  await (started ??= initWasm(readFile(join(root, "app/dist/resvg.wasm"))));
  const page = join(root, "app/dist/page");
  const names = (await readdir(page)).filter((name) => /^(?:inter|source-serif-4)-latin-wght-normal/.test(name));
  const fontBuffers = await Promise.all(names.toSorted().map((name) => readFile(join(page, name))));
  return (svg) => new Resvg(svg, { font: { fontBuffers, defaultFontFamily: "Inter" } }).render().asPng();
}

/** The preview image of the home page and all chapters. */
export const coursePicture = {
  image: "preview.png",
  imageText: "distlab: a course in distributed systems that you can run",
};

export const courseSvg = (diagram: string): string =>
  previewSvg("distlab", "Distributed systems that you can run", "Predict, run, break", diagram);
