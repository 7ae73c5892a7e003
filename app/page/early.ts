/**
 * Runs before anything is shown: the right page in the right colours. The page's script comes later; until it is there,
 * clicks and keys are noted.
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

// Until the page's script has held back the answers, a room sees no text (style/present.css).
document.documentElement.toggleAttribute("data-presenting", new URLSearchParams(location.search).has("present"));

const theme = keptTheme();
showTheme(theme === "system" ? (systemIsDark.matches ? "dark" : "light") : theme);

/** Moving the focus works without a script, and so does scrolling. */
const leaves = /^(?:Tab|Shift|Control|Alt|Meta)$/;
const scrolls = /^(?:Arrow|End|Home|Page| )/;

/** Whether the last click was into code: then nearly all keys write there. */
let writes = false;

function noteKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (key === "Tab") writes = false;
  const isInText = writes || isWriting();
  if (leaves.test(key) || (!isInText && scrolls.test(key))) return;
  const isPlain = !altKey && !ctrlKey && !metaKey;
  const edits = isPlain && (scrolls.test(key) || /^(?:Backspace|Delete|Enter)$/.test(key));
  // The space bar would scroll, and a letter would be written twice. The browser's own shortcuts work.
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

/** Until the page's script is there, and has done what was asked for before. */
function note(event: MouseEvent | KeyboardEvent): void {
  const { live, stuck } = document.documentElement.dataset;
  if (live !== undefined || repeated.has(event) || !(event.target instanceof Element)) return;
  // The browser follows the link itself.
  if (!("key" in event) && leadsTo(event) !== null) return noteFollowed();
  // Nobody will do what is noted.
  if (stuck !== undefined) return;
  if ("key" in event) noteKey(event);
  else noteClick(event, event.target);
}

/**
 * A key with which an input method writes, such as the Enter that confirms its letters, is no command. The code editor
 * has to know of it.
 */
function keepFromCommands(event: KeyboardEvent): void {
  // Safari says so only by the number.
  const isComposing = event.isComposing || event.keyCode === 229;
  if (isComposing && document.activeElement?.matches(".cm-content") !== true) event.stopImmediatePropagation();
}

/** From now on the window belongs to the reader. */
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
