/**
 * Runs before the first paint: redirects to the right page, applies the theme, and records clicks and key presses until
 * the main script has loaded.
 */
import { watchParts } from "./missing-part";
import { otherPage } from "./state/address";
import { code, repeated } from "./state/anew";
import { clicked, early, isText, isWriting, unhandledInputs } from "./state/early-events";
import { leadsTo, noteFollowed } from "./state/followed";
import { replaceRefusedStorage } from "./state/no-storage";
import { keptTheme, showTheme, systemIsDark } from "./state/kept-theme";

replaceRefusedStorage();

const other = otherPage(location.hash);
if (other !== null) location.replace(other);

// In presentation mode, text is hidden until the main script has hidden the answers (style/present.css).
document.documentElement.toggleAttribute("data-presenting", new URLSearchParams(location.search).has("present"));

const theme = keptTheme();
showTheme(theme === "system" ? (systemIsDark.matches ? "dark" : "light") : theme);

/** Moving the focus works without a script, and so does scrolling. */
const leaves = /^(?:Tab|Shift|Control|Alt|Meta)$/;
const scrolls = /^(?:Arrow|End|Home|Page| )/;

/** Whether the last click was into code, so that most keys count as typing. */
let writes = false;

function noteKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (key === "Tab") writes = false;
  const isInText = writes || isWriting();
  if (leaves.test(key) || (!isInText && scrolls.test(key))) return;
  const isPlain = !altKey && !ctrlKey && !metaKey;
  const edits = isPlain && (scrolls.test(key) || /^(?:Backspace|Delete|Enter)$/.test(key));
  // Space would scroll, and a character would be typed twice. The browser's shortcuts still work.
  if (isInText && (isText(event) || edits)) event.preventDefault();
  event.stopImmediatePropagation();
  early.push(event);
}

function noteClick(event: MouseEvent, target: Element): void {
  writes = target.closest(code) !== null;
  const isRepeated = target.closest(clicked) !== null;
  if (isRepeated) event.stopImmediatePropagation();
  // Any other click only says which cell the next keys are for.
  if (isRepeated || early.length > 0) early.push(event);
}

/** Records an event, until the main script has loaded and replayed the earlier ones. */
function note(event: MouseEvent | KeyboardEvent): void {
  const { live, stuck } = document.documentElement.dataset;
  if (live !== undefined || repeated.has(event) || !(event.target instanceof Element)) return;
  // The browser follows the link itself.
  if (!("key" in event) && leadsTo(event) !== null) return noteFollowed();
  // The main script failed to load, so nothing would replay the event.
  if (stuck !== undefined) return;
  if ("key" in event) noteKey(event);
  else noteClick(event, event.target);
}

/**
 * Stops keys of an IME composition, such as the confirming Enter, from triggering shortcuts. The code editor still
 * receives them.
 */
function keepFromCommands(event: KeyboardEvent): void {
  // Safari signals composition only by key code 229.
  const isComposing = event.isComposing || event.keyCode === 229;
  if (isComposing && document.activeElement?.matches(".cm-content") !== true) event.stopImmediatePropagation();
}

/** Records the reader's first interaction, after which the page must not restore the scroll position. */
const noteAct = (): void => {
  document.documentElement.dataset["acted"] = "";
};

for (const event of ["wheel", "touchstart", "pointerdown", "keydown"]) {
  addEventListener(event, noteAct, { capture: true, once: true, passive: true });
}

function noteInput({ target }: Event): void {
  if (target instanceof Element && target.matches(".control input")) unhandledInputs.add(target);
}

watchParts();
addEventListener("input", noteInput, true);
addEventListener("keydown", keepFromCommands, true);
addEventListener("click", note, true);
addEventListener("keydown", note, true);
