/** Whether points, predictions or progress are held only in memory, because the browser's storage is full. */
import { signal } from "@preact/signals";

export const hasUnsavedRecords = signal(false);
