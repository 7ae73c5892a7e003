/** Exports a chapter as one standalone HTML file, built by the server or, on a static site, by the page. */
import { assembleSingleFile, type SingleFileOptions } from "../../site/single-file";
import { request } from "./backend";
import { isSite, siteFiles } from "./site/site";
import { escapePath } from "./server-url";

/** The export's options: the chapter, what the file opens with, and any text that replaces the course's. */
type ExportOptions = Omit<SingleFileOptions, "source">;

export async function exportChapterHtml({ chapter, ...options }: ExportOptions): Promise<Blob> {
  const text = isSite
    ? await assembleSingleFile({ source: siteFiles, chapter, ...options })
    : String(await request(`course/chapters/${escapePath(chapter)}/one-file`, { method: "POST", body: options }));
  return new Blob([text], { type: "text/html" });
}
