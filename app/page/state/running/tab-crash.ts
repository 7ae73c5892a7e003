/**
 * Detects a tab crash, which a cell that runs out of memory can cause. The running cell is recorded in sessionStorage,
 * so that the next page in this tab can name it. No cell is rerun automatically.
 */
import { effect } from "@preact/signals";
import type { ChapterContext } from "../chapter/chapter-context";

const storageKey = "distlab:running";

function storeRunningCell(cell: string | null): void {
  if (cell === null) sessionStorage.removeItem(storageKey);
  else sessionStorage.setItem(storageKey, cell);
}

/**
 * Reports an earlier crash, and starts recording the running cell.
 * @returns a function that stops recording
 */
export function watchForTabCrash(chapter: ChapterContext): () => void {
  const cell = chapter.document.cell(sessionStorage.getItem(storageKey) ?? "");
  if (cell !== undefined) {
    const [line = ""] = cell.source.trim().split("\n");
    const text = `This tab ended while the cell “${line.slice(0, 60)}” ran, most likely because the cell needed more memory than the browser gives. Your text is kept, and no cell was run again.`;
    chapter.notify(text, { label: "Go to the cell", act: () => chapter.document.select(cell.id) });
  }
  const { runner } = chapter;
  const stop = effect(() => storeRunningCell(runner.runs.value.size === 0 ? null : runner.current));
  // Reloading or leaving the page is not a crash.
  const clearRunningCell = (): void => storeRunningCell(null);
  addEventListener("pagehide", clearRunningCell);
  return () => {
    stop();
    clearRunningCell();
    removeEventListener("pagehide", clearRunningCell);
  };
}
