/** Saves a chapter or a reader's own notebook as one HTML file, which needs neither the course nor the internet. */
import { exportChapterHtml } from "../../client/export-html";
import { reasonOf } from "../../model/error-lines";
import { writeNotebook } from "../../../notebook/notebook";
import type { OpenChapter } from "../chapter/chapter";
import { isChapterOfCourse } from "../course/course";
import { download } from "./download";

/** Exports the chapter with the reader's edits. */
export async function saveChapter(chapter: OpenChapter): Promise<void> {
  const name = `${chapter.id}.html`;
  const subject = isChapterOfCourse(chapter) ? "The chapter" : "The notebook";
  chapter.notify(`${subject} is being saved as one file …`);
  const notice = chapter.notices.peek().at(-1)!;
  try {
    const notebook = JSON.stringify(writeNotebook(chapter.document.notebook.peek()));
    download(await exportChapterHtml({ chapter: chapter.id, notebook }), name);
    chapter.notify(`${subject} was saved as ${name}. Double-click the file to open it. It also works offline.`);
  } catch (error) {
    chapter.notify(`${subject} was not saved as a file: ${reasonOf(error)}.`);
  } finally {
    chapter.dismiss(notice.id);
  }
}
