/** Names the chapters in which the updater of release 0.3.0 or 0.4.0 has left a cell that cannot run. */
import { basename, join } from "node:path";
import { originalPathOf } from "../../../backups";
import { lostNames } from "../../../stranded-cells";
import { isChapterAt, parseChapter } from "../../chapter-file";
import { listFilesBelow, readIfPresent } from "../../files";

/** By a notebook's path, the path of its newest backup. */
export async function newestBackupsIn(course: string): Promise<ReadonlyMap<string, string>> {
  const backups = await listFilesBelow(course, ".distlab/kept/notebooks");
  return new Map(backups.map((backup) => [originalPathOf(backup), backup]));
}

/** Compares each chapter, and the page's copy of it, with its newest backup. Writes nothing. */
export async function describeOlderMerges(course: string): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const [chapter, backup] of await newestBackupsIn(course)) {
    const cellsAt = async (path: string) => {
      const file = await readIfPresent(join(course, path));
      return file !== null && isChapterAt(chapter, file) ? parseChapter(file).cells : [];
    };
    for (const path of [chapter, `.distlab/${chapter}`]) {
      const names = lostNames(await cellsAt(path), await cellsAt(backup));
      if (names.length === 0) continue;
      const restore = path === chapter ? `npx distlab update --restore ${path}` : '"Restore the chapter" in its menu';
      lines.push(
        `  ${path} uses ${names.join(", ")}, which it no longer declares. Your earlier version is in ${backup}`,
        `    For the course's chapter: ${restore}. To reset its exercises too: npx distlab reset ${basename(path, ".ipynb")}`,
      );
    }
  }
  return lines;
}
