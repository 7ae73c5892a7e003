/** A chapter as one HTML file that opens by double-click, from whoever answers the page. */
import { oneFile, type OneFile } from "../../site/one-file";
import { request } from "./settings";
import { isSite, siteFiles } from "./site/site";
import { escapePath } from "./address";

/** The file's chapter, and what it opens with or holds instead of the course's text. */
type Wanted = Omit<OneFile, "source">;

export async function chapterFile({ chapter, ...wanted }: Wanted): Promise<Blob> {
  const text = isSite
    ? await oneFile({ source: siteFiles, chapter, ...wanted })
    : String(await request(`course/chapters/${escapePath(chapter)}/one-file`, { method: "POST", body: wanted }));
  return new Blob([text], { type: "text/html" });
}
