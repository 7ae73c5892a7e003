/** Exports a chapter as one standalone HTML file, built by the server or, on a static site, by the page. */
import { oneFile, type OneFile } from "../../site/one-file";
import { request } from "./settings";
import { isSite, siteFiles } from "./site/site";
import { escapePath } from "./address";

/** The export's options: the chapter, what the file opens with, and any text that replaces the course's. */
type Wanted = Omit<OneFile, "source">;

export async function chapterFile({ chapter, ...wanted }: Wanted): Promise<Blob> {
  const text = isSite
    ? await oneFile({ source: siteFiles, chapter, ...wanted })
    : String(await request(`course/chapters/${escapePath(chapter)}/one-file`, { method: "POST", body: wanted }));
  return new Blob([text], { type: "text/html" });
}
