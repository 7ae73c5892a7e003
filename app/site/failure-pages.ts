/** Writes a page for each famous failure, with a title, description and image for link previews. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { failuresIn, withFailure, type Failure } from "../course/failures";
import { failureName, galleryId } from "../course/numbered";
import { xml } from "../course/xml";
import { readNotebook } from "../notebook/notebook";
import { openPainter, previewSvg, withPreview } from "./link-preview";

const question = "Could you have prevented it?";

/** A paragraph without its Markdown, and without the source that it names. */
const plainWords = (markdown: string): string =>
  markdown
    .replaceAll(/ \(\[[^\]]*\]\([^)]*\)[^)]*\)/g, "")
    .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1")
    .replaceAll(/[*`]/g, "");

function pageOf(index: string, { id, title, story }: Failure, homepage: string | null): string {
  const words = story.map((paragraph) => plainWords(paragraph));
  const description = words[0] ?? question;
  const image = `${failureName(id)}.png`;
  const imageText = `${title}: the messages up to the moment before the failure`;
  const paragraphs = words.map((paragraph) => `<p>${xml(paragraph)}</p>`).join("");
  const still = `<h1>${xml(title)}</h1>${paragraphs}<p><a href="${galleryId}.html">All famous failures</a></p>`;
  return withPreview(withFailure(index, id), { title, description, image, imageText }, homepage)
    .replace("<title>distlab</title>", () => `<title>${xml(title)} · distlab</title>`)
    .replace("</noscript>", () => `<main class="prose" style="padding: 16px">${still}</main>\n</noscript>`);
}

/** @param root the course's folder */
export async function readFailures(root: string): Promise<readonly Failure[]> {
  const text = await readFile(join(root, "notebooks", `${galleryId}.ipynb`), "utf8");
  return failuresIn(readNotebook(JSON.parse(text)).cells);
}

/**
 * Writes `failure-github.html`, `failure-github.png` and their like beside the site's index.
 * @param index the text of the site's index.html
 * @param homepage the site's address: most chat programs show a picture only if its address is complete
 */
export async function writeFailurePages(
  folder: string,
  root: string,
  index: string,
  homepage: string | null,
): Promise<void> {
  const paint = await openPainter(root);
  for (const failure of await readFailures(root)) {
    const path = join(folder, failureName(failure.id));
    await writeFile(
      `${path}.png`,
      paint(previewSvg("distlab · Famous failures", failure.title, question, failure.picture)),
    );
    await writeFile(`${path}.html`, pageOf(index, failure, homepage));
  }
}
