/** The setting that shows all folded code. It is stored in this browser. */
import { signal, type ReadonlySignal } from "@preact/signals";

const storageKey = "distlab:code";
const setting = signal(localStorage.getItem(storageKey) === "shown");

export const isAllCodeShown: ReadonlySignal<boolean> = setting;

export function setAllCodeShown(isShown: boolean): void {
  setting.value = isShown;
  if (isShown) localStorage.setItem(storageKey, "shown");
  else localStorage.removeItem(storageKey);
}
