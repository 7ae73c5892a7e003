/** Loads the presenter's toolbar and keys on demand, since most readers never present. */
import { signal } from "@preact/signals";

/** The component; null until it is loaded. */
export const presenterView = signal<typeof import("./presenter").Presenter | null>(null);

export async function loadPresenter(): Promise<void> {
  presenterView.value = (await import("./presenter")).Presenter;
}
