/** The frame of a page that is not a chapter: its title, and on a phone the button that opens the list of chapters. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { FileWarnings } from "../common/file-warnings";
import { Icon } from "../common/icons";

interface Properties {
  /** The page's CSS class. */
  readonly name: string;
  readonly title: string;
  /** Whether the content is still loading. */
  readonly isBusy?: boolean;
  /** Opens the list of chapters. */
  readonly onMenu: () => void;
  readonly children: ComponentChildren;
}

export function PlainPage({ name, title, isBusy = false, onMenu, children }: Properties): JSX.Element {
  useEffect(() => {
    document.title = `${title} · distlab`;
    scrollTo(0, 0);
    document.querySelector<HTMLElement>("#main")?.focus({ preventScroll: true });
  }, []);
  return (
    <main class={`home plain-page ${name}`} id="main" tabIndex={-1} aria-busy={isBusy}>
      <button type="button" class="icon-button menu-button home-menu" aria-label="Chapters" onClick={onMenu}>
        <Icon name="menu" />
      </button>
      <h1>{title}</h1>
      <FileWarnings />
      {children}
    </main>
  );
}
