/** A reader meets each short answer, and the famous failures, where a chapter raises their question. */
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { galleryId, isNumberedChapter } from "../../../app/course/notebook-ids";
import { multilineText } from "../../../app/notebook/canonical";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { stagedFiles } from "../../repository/tidy/source";

test("each short answer, and the gallery, is linked from a chapter's main path", () => {
  const files = stagedFiles(join(import.meta.dirname, "../../.."), "notebooks")
    .filter(({ path }) => path.endsWith(".ipynb"))
    .map(({ path, text }) => ({ id: basename(path, ".ipynb"), text }));
  const prose = files
    .filter(({ id }) => isNumberedChapter(id))
    .flatMap(({ text }) => mainPathOf(parseNotebook(text).cells))
    .map(({ source }) => multilineText(source))
    .filter((source) => !source.startsWith("## Further reading"))
    .join("\n");
  const pages = files.map(({ id }) => id).filter((id) => id.startsWith("q-") || id === galleryId);
  expect(pages).toContain(galleryId);
  expect(pages.filter((id) => !prose.includes(`](${id}.ipynb`))).toEqual([]);
});
