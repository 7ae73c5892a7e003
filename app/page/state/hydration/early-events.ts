/** Replays clicks and keys from before the main script loaded. The queue is global, to be shared with ../../early.ts. */
import { latinKeyOf } from "../../keyboard-layout";
import { isMac } from "../../mac";
import { replayClick, codeSelector, replayEvent, focusableSelector, findLiveElement } from "./restore-focus";

const sharedGlobals = globalThis as {
  earlyEvents?: (MouseEvent | KeyboardEvent)[];
  unhandledInputs?: Set<EventTarget | null>;
};

export const earlyEvents: (MouseEvent | KeyboardEvent)[] = (sharedGlobals.earlyEvents ??= []);

/** The selector for elements whose clicks need replaying. The browser handles folds and anchors itself. */
export const replayableSelector = `button, ${codeSelector}`;

/** Whether a key would type a character in a text field. */
export function typesCharacter(event: KeyboardEvent): boolean {
  if (event.key.length !== 1) return false;
  return event.getModifierState("AltGraph") || !(event.ctrlKey || event.metaKey || (event.altKey && !isMac));
}

/** Whether the focus is in an editor or text field. */
export const isTextFieldFocused = (): boolean =>
  document.activeElement?.matches(".cm-content, input:not([type=range], [type=radio]), textarea") === true;

/** The pause after a replayed event: long enough for the page to render the event's effects. */
const tickMs = 10;
/** Long enough for Preact to run the effect that installs the listener for the search shortcut. */
const searchListenerDelayMs = 50;
const tick = (ms = tickMs): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Fires `focusin` again on the focused element, which may have got the focus before its listener existed. */
export async function replayFocusIn(): Promise<void> {
  document.activeElement?.dispatchEvent(new FocusEvent("focusin", { bubbles: true }));
  await tick();
}

const searchTimeoutMs = 3000;

/** Waits for the lazily loaded search field. On timeout, drops the queued keys, which would act as shortcuts. */
async function waitForSearchField(): Promise<void> {
  // oxlint-disable-next-line no-await-in-loop -- until it is there
  for (let waited = 0; waited < searchTimeoutMs && !isTextFieldFocused(); waited += tickMs) await tick();
  if (!isTextFieldFocused()) earlyEvents.length = 0;
}

/** Takes this key's character, and those that directly follow it in the queue. */
function takeTypedText({ key }: KeyboardEvent): string {
  let text = key;
  for (let [next] = earlyEvents; next !== undefined && "key" in next && typesCharacter(next); [next] = earlyEvents) {
    text += next.key;
    earlyEvents.shift();
  }
  return text;
}

async function replayKeyEvent(event: KeyboardEvent): Promise<void> {
  if (!isTextFieldFocused()) await replayFocusIn();
  const isTyping = isTextFieldFocused();
  if (isTyping && typesCharacter(event)) {
    // Synthetic key events insert no text. The editor must process each change before the next.
    document.execCommand("insertText", false, takeTypedText(event));
    return tick();
  }
  const isShortcut = isMac ? event.metaKey : event.ctrlKey;
  const opensSearch = (event.key === "/" && !isTyping) || (latinKeyOf(event) === "k" && isShortcut);
  if (opensSearch) await tick(searchListenerDelayMs);
  if (document.activeElement !== null) replayEvent(document.activeElement, new KeyboardEvent("keydown", event));
  await tick();
  if (opensSearch) await waitForSearchField();
}

async function replayMouseEvent(event: MouseEvent): Promise<void> {
  if (!(event.target instanceof Element)) return;
  const target = findLiveElement(event.target);
  if (event.target.closest(replayableSelector) === null) {
    const focused = target?.closest<HTMLElement>(focusableSelector);
    if (focused) focused.focus({ preventScroll: true });
    else if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  } else if (target !== null) {
    // The page may have been scrolled since.
    replayClick(target, { clientX: event.pageX - scrollX, clientY: event.pageY - scrollY });
  }
  await tick();
  if (event.target.closest(".search-button") !== null) await waitForSearchField();
}

/** Replays the queued events, including any that arrive meanwhile. */
export async function replayEarlyEvents(): Promise<void> {
  while (earlyEvents.length > 0) {
    const event = earlyEvents.shift()!;
    // oxlint-disable-next-line no-await-in-loop -- each may depend on what the one before has changed
    await ("key" in event ? replayKeyEvent(event) : replayMouseEvent(event));
  }
}

/** Sliders and choices that the reader has moved in a prerendered cell, where no component listens yet. */
export const unhandledInputs: Set<EventTarget | null> = (sharedGlobals.unhandledInputs ??= new Set());

/** Copies the values of `unhandledInputs` to the live controls that replaced them. */
export function replayInputs(): void {
  for (const oldInput of unhandledInputs) {
    if (!(oldInput instanceof HTMLInputElement) || oldInput.isConnected) continue;
    unhandledInputs.delete(oldInput);
    const liveInput = findLiveElement(oldInput);
    if (!(liveInput instanceof HTMLInputElement) || (oldInput.type === "radio" && !oldInput.checked)) continue;
    Object.assign(liveInput, { value: oldInput.value, checked: oldInput.checked });
    liveInput.dispatchEvent(new Event("change"));
  }
}
