/** Exports the reader's work on a static site as a file, and tracks whether a new export is due. */
import { signal } from "@preact/signals";
import { announce } from "../announcer";
import { reasonOf } from "../model/errors";
import { download } from "./download";

const work = () => import("../client/site/work");

type KeptFor = Awaited<ReturnType<Awaited<ReturnType<typeof work>>["keptFor"]>>;

/** How long storage lasts, and whether there is work since the last export. Null until loaded. */
export const workState = signal<{ readonly keptFor: KeptFor; readonly isUnsaved: boolean } | null>(null);

export async function loadWorkState(): Promise<void> {
  const { isUnsaved, keptFor } = await work();
  workState.value = { keptFor: await keptFor(), isUnsaved: await isUnsaved() };
}

/** Some browsers share only files that end in .txt; the course reads that name, too. */
const sharedFile = (content: BlobPart): File => new File([content], "distlab-work.json.txt", { type: "text/plain" });

/** Whether to offer the share sheet, which only touch devices get. */
export function canShare(): boolean {
  const isTouched = matchMedia("(pointer: coarse)").matches;
  return isTouched && "canShare" in navigator && navigator.canShare({ files: [sharedFile("")] });
}

/** The status message of the last export or import. */
export const told = signal("");

export function tell(text: string): void {
  told.value = text;
  announce(text);
}

/** @param how a file that cannot be shared is downloaded */
export async function saveWork(how: "download" | "share"): Promise<void> {
  try {
    const [{ saveWork: make, noteSaved, unsavedAnswers }, at] = [await work(), new Date().toISOString()];
    if (!(await handOver(await make(), how))) return;
    await noteSaved(at);
    await loadWorkState();
    const drafts = " One of your answers has unsaved text; the file has it under “Earlier versions”.";
    tell(`Your work was saved as a file.${unsavedAnswers().length > 0 ? drafts : ""}`);
  } catch (error) {
    tell(`Your work was not saved as a file: ${reasonOf(error)}.`);
  }
}

/** @returns false if the reader cancelled sharing */
async function handOver(content: Blob, how: "download" | "share"): Promise<boolean> {
  try {
    if (how === "share") {
      await navigator.share({ files: [sharedFile(content)] });
      return true;
    }
  } catch (error) {
    if (error instanceof Error && error.name === "AbortError") return false;
  }
  download(content, "distlab-work.json");
  return true;
}
