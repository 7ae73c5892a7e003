/** Clicks and keys that came before the page's script. They are kept where that finds them: it is another script. */
import { letterOf } from "../letter";
import { isMac } from "../mac";
import { clickAgain, code, dispatchAgain, focusable, present } from "./anew";

const place = globalThis as { earlyEvents?: (MouseEvent | KeyboardEvent)[]; unhandledInputs?: Set<EventTarget | null> };

export const early: (MouseEvent | KeyboardEvent)[] = (place.earlyEvents ??= []);

/** What has to be clicked again: the browser itself has opened what was folded, and gone to places in the page. */
export const clicked = `button, ${code}`;

/** Whether a key writes a character, where one writes. */
export function isText(event: KeyboardEvent): boolean {
  if (event.key.length !== 1) return false;
  return event.getModifierState("AltGraph") || !(event.ctrlKey || event.metaKey || (event.altKey && !isMac));
}

/** Whether keys write something where the focus is. */
export const isWriting = (): boolean =>
  document.activeElement?.matches(".cm-content, input:not([type=range], [type=radio]), textarea") === true;

/** Longer than it takes to render what an event has changed. */
const tickMs = 10;
/** Longer than Preact waits before the search begins to listen. */
const listeningMs = 50;
const tick = (ms = tickMs): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Tells the cell that has the focus, which may have come before it could know. */
export async function tellFocused(): Promise<void> {
  document.activeElement?.dispatchEvent(new FocusEvent("focusin", { bubbles: true }));
  await tick();
}

const searchMsMax = 3000;

/** The search is loaded when it is opened, and the next keys are for it: elsewhere they would be commands. */
async function searchOpens(): Promise<void> {
  // oxlint-disable-next-line no-await-in-loop -- until it is there
  for (let waited = 0; waited < searchMsMax && !isWriting(); waited += tickMs) await tick();
  if (!isWriting()) early.length = 0;
}

/** What was typed in one go from this key on. */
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
    // A key that is only reported writes nothing. An editor has to see one change before the next.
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

/** Does what they asked for, and what the reader asks for meanwhile. */
export async function catchUp(): Promise<void> {
  while (early.length > 0) {
    const event = early.shift()!;
    // oxlint-disable-next-line no-await-in-loop -- each may depend on what the one before has changed
    await ("key" in event ? pressAgain(event) : clickOnceMore(event));
  }
}

/** Sliders and choices that the reader has moved in a prerendered cell, where no component listens yet. */
export const unhandledInputs: Set<EventTarget | null> = (place.unhandledInputs ??= new Set());

/** Gives their values to the live controls that have replaced them. */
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
