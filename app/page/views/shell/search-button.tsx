/** The search button and its shortcuts, "/" and Ctrl+K. The search dialog is loaded when it is first opened. */
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { latinKeyOf } from "../../keyboard-layout";
import { isMac } from "../../mac";
import { Icon } from "../common/icons";
import { lazyComponent } from "../common/lazy-component";

const isSearchOpen = signal(false);
const SearchDialog = lazyComponent(async () => (await import("./search-dialog")).SearchDialog);

/** Whether the event's target is an editor or form field. */
const isEditable = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(?:INPUT|TEXTAREA|SELECT)$/.test(target.tagName));

function isSearchShortcut(event: KeyboardEvent): boolean {
  if (latinKeyOf(event).toLowerCase() === "k" && (isMac ? event.metaKey : event.ctrlKey))
    return !event.shiftKey && !event.altKey;
  return event.key === "/" && !event.ctrlKey && !event.metaKey && !isEditable(event.target);
}

/** Listens for the search shortcuts, and renders the dialog while it is open. */
export function SearchDialogHost(): JSX.Element | null {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      // Ignore the shortcut if an editor has handled the key, or if a dialog is already open.
      if (event.defaultPrevented || !isSearchShortcut(event) || document.querySelector("dialog[open]") !== null) return;
      event.preventDefault();
      isSearchOpen.value = true;
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, []);
  return isSearchOpen.value ? <SearchDialog onClose={() => (isSearchOpen.value = false)} /> : null;
}

export function SearchButton({ onOpen }: { onOpen: () => void }): JSX.Element {
  return (
    <button
      type="button"
      class="search-button"
      aria-keyshortcuts={isMac ? "/ Meta+K" : "/ Control+K"}
      onClick={() => {
        onOpen();
        isSearchOpen.value = true;
      }}
    >
      <Icon name="search" /> Search <kbd aria-hidden="true">/</kbd>
    </button>
  );
}
