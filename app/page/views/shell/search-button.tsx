/** The search button and its shortcuts, "/" and Ctrl+K. The search dialog is loaded when it is first opened. */
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { latinKeyOf } from "../../keyboard-layout";
import { isMac } from "../../mac";
import { Icon } from "../common/icons";
import { lazyComponent } from "../common/lazy-component";

/** What the reader has typed into the search, or null while it is closed. */
const query = signal<string | null>(null);
/** Whether the last key was an Enter that came while the dialog was still loading. */
let hasEarlyEnter = false;
const SearchDialog = lazyComponent(async () => {
  try {
    return (await import("./search-dialog")).SearchDialog;
  } catch (error) {
    // Close the search, or `typeAhead` would go on taking every key from the page.
    query.value = null;
    throw error;
  }
});

function openSearch(): void {
  hasEarlyEnter = false;
  query.value = "";
}

/** Whether the event's target is an editor or form field. */
const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(?:INPUT|TEXTAREA|SELECT)$/.test(target.tagName));

function isSearchShortcut(event: KeyboardEvent): boolean {
  if (latinKeyOf(event).toLowerCase() === "k" && (isMac ? event.metaKey : event.ctrlKey))
    return !event.shiftKey && !event.altKey;
  return event.key === "/" && !event.ctrlKey && !event.metaKey && !isEditable(event.target);
}

/** Keeps the keys that are typed while the dialog is still loading. */
function typeAhead(event: KeyboardEvent): void {
  const typed = query.peek();
  if (typed === null || event.ctrlKey || event.metaKey || document.querySelector("dialog[open]") !== null) return;
  if (event.key === "Escape") query.value = null;
  else if (event.key === "Backspace") query.value = typed.slice(0, -1);
  else if (event.key.length === 1) query.value = typed + event.key;
  else if (event.key !== "Enter") return;
  hasEarlyEnter = event.key === "Enter";
  event.preventDefault();
  event.stopPropagation();
}

/** Listens for the search shortcuts, and renders the dialog while it is open. */
export function SearchDialogHost(): JSX.Element | null {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      // Ignore the shortcut if an editor has handled the key, or if a dialog is already open.
      if (event.defaultPrevented || !isSearchShortcut(event) || document.querySelector("dialog[open]") !== null) return;
      event.preventDefault();
      openSearch();
    };
    addEventListener("keydown", onKey);
    addEventListener("keydown", typeAhead, true);
    return () => {
      removeEventListener("keydown", onKey);
      removeEventListener("keydown", typeAhead, true);
    };
  }, []);
  if (query.value === null) return null;
  return (
    <SearchDialog
      hasEarlyEnter={() => hasEarlyEnter}
      query={query.value}
      onType={(text) => (query.value = text)}
      onClose={() => (query.value = null)}
    />
  );
}

/** For the first page on a narrow screen, where `SearchButton` is hidden in the menu. */
export function SearchIconButton(): JSX.Element {
  return (
    <button type="button" class="icon-button menu-button home-search" aria-label="Search" onClick={openSearch}>
      <Icon name="search" />
    </button>
  );
}

export function SearchButton({ onOpen }: { onOpen: () => void }): JSX.Element {
  return (
    <button
      type="button"
      class="search-button"
      aria-keyshortcuts={isMac ? "/ Meta+K" : "/ Control+K"}
      onClick={() => {
        onOpen();
        openSearch();
      }}
    >
      <Icon name="search" /> Search <kbd aria-hidden="true">/</kbd>
    </button>
  );
}
