/**
 * Where cells run in this tab, one that uses up the memory may end the tab. Nothing can be said then, so the cell that
 * runs is noted, and the page that is opened next in this tab names it. Nothing runs again unless the reader wants it.
 */
import { effect } from "@preact/signals";
import type { ChapterParts } from "./chapter-parts";

const key = "distlab:running";

function note(cell: string | null): void {
  if (cell === null) sessionStorage.removeItem(key);
  else sessionStorage.setItem(key, cell);
}

/** Says what the tab ended with, and notes from now on what runs. @returns ends that */
export function watchForEnd(chapter: ChapterParts): () => void {
  const cell = chapter.document.cell(sessionStorage.getItem(key) ?? "");
  if (cell !== undefined) {
    const [line = ""] = cell.source.trim().split("\n");
    const text = `This tab ended while the cell “${line.slice(0, 60)}” ran, most likely because the cell needed more memory than the browser gives. Your text is kept, and no cell was run again.`;
    chapter.notify(text, { label: "Go to the cell", act: () => chapter.document.select(cell.id) });
  }
  const { runner } = chapter;
  const stop = effect(() => note(runner.runs.value.size === 0 ? null : runner.current));
  // Who reloads or leaves the page has not lost anything.
  const leave = (): void => note(null);
  addEventListener("pagehide", leave);
  return () => {
    stop();
    leave();
    removeEventListener("pagehide", leave);
  };
}
