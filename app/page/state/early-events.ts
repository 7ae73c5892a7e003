/** Replays clicks and keys from before the main script loaded. The queue is global, to be shared with ../early.ts. */
import { letterOf } from "../letter";
import { isMac } from "../mac";
import { clickAgain, code, dispatchAgain, focusable, present } from "./anew";

const place = globalThis as { earlyEvents?: (MouseEvent | KeyboardEvent)[]; unhandledInputs?: Set<EventTarget | null> };

export const early: (MouseEvent | KeyboardEvent)[] = (place.earlyEvents ??= []);

/** The selector for elements whose clicks need replaying. The browser handles folds and anchors itself. */
export const clicked = `button, ${code}`;

/** Whether a key would type a character in a text field. */
export function isText(event: KeyboardEvent): boolean {
  if (event.key.length !== 1) return false;
  return event.getModifierState("AltGraph") || !(event.ctrlKey || event.metaKey || (event.altKey && !isMac));
}

/** Whether the focus is in an editor or text field. */
export const isWriting = (): boolean =>
  document.activeElement?.matches(".cm-content, input:not([type=range], [type=radio]), textarea") === true;

/** Longer than it takes to render what an event has changed. */
const tickMs = 10;
/** Longer than Preact waits before the search begins to listen. */
const listeningMs = 50;
const tick = (ms = tickMs): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Fires `focusin` again on the focused element, which may have got the focus before its listener existed. */
export async function tellFocused(): Promise<void> {
  document.activeElement?.dispatchEvent(new FocusEvent("focusin", { bubbles: true }));
  await tick();
}

const searchMsMax = 3000;

/** Waits for the lazily loaded search field. On timeout, drops the queued keys, which would act as shortcuts. */
async function searchOpens(): Promise<void> {
  // oxlint-disable-next-line no-await-in-loop -- until it is there
  for (let waited = 0; waited < searchMsMax && !isWriting(); waited += tickMs) await tick();
  if (!isWriting()) early.length = 0;
}

/** Takes this key's character, and those that directly follow it in the queue. */
function typedFrom({ key }: KeyboardEvent): string {
  let text = key;
  for (let [next] = early; next !== undefined && "key" in next && isText(next); [next] = early) {
    text += next.key;
    early.shift();
  }
  return text;
}

async function pressAgain(event: KeyboardEvent): Promise<void> {
  if (!isWriting()) await tellFocused();
  const writes = isWriting();
  if (writes && isText(event)) {
    // Synthetic key events insert no text. The editor must process each change before the next.
    document.execCommand("insertText", false, typedFrom(event));
    return tick();
  }
  const isShortcut = isMac ? event.metaKey : event.ctrlKey;
  const opensSearch = (event.key === "/" && !writes) || (letterOf(event) === "k" && isShortcut);
  if (opensSearch) await tick(listeningMs);
  if (document.activeElement !== null) dispatchAgain(document.activeElement, new KeyboardEvent("keydown", event));
  await tick();
  if (opensSearch) await searchOpens();
}

async function clickOnceMore(event: MouseEvent): Promise<void> {
  if (!(event.target instanceof Element)) return;
  const target = present(event.target);
  if (event.target.closest(clicked) === null) {
    const focused = target?.closest<HTMLElement>(focusable);
    if (focused) focused.focus({ preventScroll: true });
    else if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  } else if (target !== null) {
    // The page may have been scrolled since.
    clickAgain(target, { clientX: event.pageX - scrollX, clientY: event.pageY - scrollY });
  }
  await tick();
  if (event.target.closest(".search-button") !== null) await searchOpens();
}

/** Replays the queued events, including any that arrive meanwhile. */
export async function catchUp(): Promise<void> {
  while (early.length > 0) {
    const event = early.shift()!;
    // oxlint-disable-next-line no-await-in-loop -- each may depend on what the one before has changed
    await ("key" in event ? pressAgain(event) : clickOnceMore(event));
  }
}

/** Sliders and choices that the reader has moved in a prerendered cell, where no component listens yet. */
export const unhandledInputs: Set<EventTarget | null> = (place.unhandledInputs ??= new Set());

/** Copies the values of `unhandledInputs` to the live controls that replaced them. */
export function replayInputs(): void {
  for (const old of unhandledInputs) {
    if (!(old instanceof HTMLInputElement) || old.isConnected) continue;
    unhandledInputs.delete(old);
    const live = present(old);
    if (!(live instanceof HTMLInputElement) || (old.type === "radio" && !old.checked)) continue;
    Object.assign(live, { value: old.value, checked: old.checked });
    live.dispatchEvent(new Event("change"));
  }
}
