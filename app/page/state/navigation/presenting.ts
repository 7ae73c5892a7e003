/**
 * Presentation mode: one section at a time, in large type. The URL names the section, so that a lesson plan can link to
 * it. A second window shows the presenter's notes, with a clock and the next step.
 */
import { effect, signal } from "@preact/signals";
import { addressOf, type ChapterAnchor } from "./address";

/** The query parameter that turns on presentation mode. */
const presentParameter = "present";

/** Whether the chapter is being presented. */
export const presenting = signal(new URLSearchParams(location.search).has(presentParameter));

effect(() => void document.documentElement.toggleAttribute("data-presenting", presenting.value));

export function setPresenting(isOn: boolean): void {
  const address = new URL(location.href);
  if (isOn) address.searchParams.set(presentParameter, "");
  else address.searchParams.delete(presentParameter);
  history.replaceState(null, "", address.href.replace(`${presentParameter}=`, presentParameter));
  presenting.value = isOn;
}

/** The presentation's state, as sent to the notes window. */
export interface PresentationState {
  /** The id of the presenting tab. */
  readonly wall: string;
  readonly chapter: string;
  /** The index in `steps` of the section on screen. */
  readonly step: number;
  /** The titles of the chapter's sections. */
  readonly steps: readonly string[];
  /** The chapter's anchors up to the current one: "section-one-row", "cell-bad-day". */
  readonly reached: readonly string[];
  /** The generated problems that the section shows, each as the fragment of its link. */
  readonly problems: readonly string[];
  /**
   * The section's questions, each with its correct answer (`right`) and explanation (`why`), for the presenter only.
   */
  readonly answers: readonly { readonly question: string; readonly right: string; readonly why: string }[];
}

/** A message between the presenting tab and the notes window. */
export type PresentationMessage =
  /** The presenting tab reports its current state. */
  | { readonly kind: "shown"; readonly shown: PresentationState }
  /** The tab whose id is `wall` has ended its presentation. */
  | { readonly kind: "ended"; readonly wall: string }
  /** A newly opened notes window requests the presenting tab's state. Other notes windows then close. */
  | { readonly kind: "notes" }
  /** A key that was pressed in the notes window: 1 for forwards, -1 for backwards. */
  | { readonly kind: "advance"; readonly wall: string; readonly direction: number }
  /** Asks the presenting tab, whose id is `wall`, to show a section or cell. */
  | { readonly kind: "go"; readonly wall: string; readonly chapter: string; readonly place: ChapterAnchor };

/** Opens the browser-wide channel between the presenting tab and the notes window. */
export function openPresentationChannel(onMessage: (message: PresentationMessage) => void): {
  send(message: PresentationMessage): void;
  close(): void;
} {
  const channel = new BroadcastChannel("distlab:presenting");
  channel.addEventListener("message", ({ data }) => onMessage(data as PresentationMessage));
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel is no window
  return { send: (message) => channel.postMessage(message), close: () => channel.close() };
}

/** The URL that continues this presentation at a section or cell. It keeps the `present` and `base` parameters. */
export const presentationAddress = (chapter: string, anchor: ChapterAnchor): string =>
  addressOf(chapter, anchor).replace("#", () => `${location.search}#`);
