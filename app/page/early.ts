/**
 * Runs before the first paint: redirects to the right page, applies the theme, and records clicks and key presses until
 * the main script has loaded.
 */
import { watchLoadErrors } from "./load-error-banner";
import { redirectUrlFor } from "./state/navigation/address";
import { codeSelector, replayedEvents } from "./state/hydration/restore-focus";
import {
  replayableSelector,
  earlyEvents,
  typesCharacter,
  isTextFieldFocused,
  unhandledInputs,
} from "./state/hydration/early-events";
import { internalLinkTargetOf, markLinkFollowed } from "./state/navigation/internal-links";
import { installStorageFallback } from "./state/storage/memory-fallback";
import { loadThemeChoice, setDocumentTheme, themeFor } from "./state/settings/stored-theme";

installStorageFallback();

const redirectUrl = redirectUrlFor(location.hash);
if (redirectUrl !== null) location.replace(redirectUrl);

// In presentation mode, text is hidden until the main script has hidden the answers (style/present.css).
document.documentElement.toggleAttribute("data-presenting", new URLSearchParams(location.search).has("present"));

setDocumentTheme(themeFor(loadThemeChoice()));

/** Keys that need no replay: Tab and the modifiers, and the keys that scroll. Both kinds work without a script. */
const tabOrModifierPattern = /^(?:Tab|Shift|Control|Alt|Meta)$/;
const scrollKeyPattern = /^(?:Arrow|End|Home|Page| )/;

/** Whether the last click was into code, so that most keys count as typing. */
let isInCode = false;

function recordKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (key === "Tab") isInCode = false;
  const isInText = isInCode || isTextFieldFocused();
  if (tabOrModifierPattern.test(key) || (!isInText && scrollKeyPattern.test(key))) return;
  const hasNoModifier = !altKey && !ctrlKey && !metaKey;
  const isEditingKey = hasNoModifier && (scrollKeyPattern.test(key) || /^(?:Backspace|Delete|Enter)$/.test(key));
  // Space would scroll, and a character would be typed twice. The browser's shortcuts still work.
  if (isInText && (typesCharacter(event) || isEditingKey)) event.preventDefault();
  event.stopImmediatePropagation();
  earlyEvents.push(event);
}

function recordClick(event: MouseEvent, target: Element): void {
  isInCode = target.closest(codeSelector) !== null;
  const needsReplay = target.closest(replayableSelector) !== null;
  if (needsReplay) event.stopImmediatePropagation();
  // Any other click only says which cell the next keys are for.
  if (needsReplay || earlyEvents.length > 0) earlyEvents.push(event);
}

/** Records an event, until the main script has loaded and replayed the earlier ones. */
function recordEvent(event: MouseEvent | KeyboardEvent): void {
  // `live` is set once the main script handles events itself, and `stuck` if that script failed to start.
  const { live, stuck } = document.documentElement.dataset;
  if (live !== undefined || replayedEvents.has(event) || !(event.target instanceof Element)) return;
  // The browser follows the link itself.
  if (!("key" in event) && internalLinkTargetOf(event) !== null) return markLinkFollowed();
  // The main script failed to load, so nothing would replay the event.
  if (stuck !== undefined) return;
  if ("key" in event) recordKey(event);
  else recordClick(event, event.target);
}

/**
 * Stops keys of an IME composition, such as the confirming Enter, from triggering shortcuts. The code editor still
 * receives them.
 */
function blockShortcutsWhileComposing(event: KeyboardEvent): void {
  // Safari signals composition only by key code 229.
  const isComposing = event.isComposing || event.keyCode === 229;
  if (isComposing && document.activeElement?.matches(".cm-content") !== true) event.stopImmediatePropagation();
}

/** Records the reader's first interaction, after which the page must not restore the scroll position. */
const markInteracted = (): void => {
  document.documentElement.dataset["acted"] = "";
};

for (const event of ["wheel", "touchstart", "pointerdown", "keydown"]) {
  addEventListener(event, markInteracted, { capture: true, once: true, passive: true });
}

function recordControlInput({ target }: Event): void {
  if (target instanceof Element && target.matches(".control input")) unhandledInputs.add(target);
}

watchLoadErrors();
addEventListener("input", recordControlInput, true);
addEventListener("keydown", blockShortcutsWhileComposing, true);
addEventListener("click", recordEvent, true);
addEventListener("keydown", recordEvent, true);
