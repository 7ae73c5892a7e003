/** The setting that shows all folded code. It is stored in this browser. */
import { signal, type ReadonlySignal } from "@preact/signals";

const key = "distlab:code";
const shown = signal(localStorage.getItem(key) === "shown");

export const codeShown: ReadonlySignal<boolean> = shown;

export function showCode(all: boolean): void {
  shown.value = all;
  if (all) localStorage.setItem(key, "shown");
  else localStorage.removeItem(key);
}
