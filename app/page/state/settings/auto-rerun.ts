/** The setting that reruns all dependent cells after an edit. It is stored in this browser. */
import { signal, type ReadonlySignal } from "@preact/signals";

const storageKey = "distlab:rerun";
const setting = signal(localStorage.getItem(storageKey) === "by itself");

export const isAutoRerunOn: ReadonlySignal<boolean> = setting;

export function setAutoRerun(isOn: boolean): void {
  setting.value = isOn;
  if (isOn) localStorage.setItem(storageKey, "by itself");
  else localStorage.removeItem(storageKey);
}
