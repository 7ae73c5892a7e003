/** The setting that reruns out-of-date cells automatically. It is stored in this browser. */
import { signal, type ReadonlySignal } from "@preact/signals";

const key = "distlab:rerun";
const chosen = signal(localStorage.getItem(key) === "by itself");

export const rerunsByItself: ReadonlySignal<boolean> = chosen;

export function rerunByItself(wanted: boolean): void {
  chosen.value = wanted;
  if (wanted) localStorage.setItem(key, "by itself");
  else localStorage.removeItem(key);
}
