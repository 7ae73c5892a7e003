/** What the cards of problems and of incidents share: saving an answer, the keys, and the footer with its link. */
import type { ComponentChildren, JSX } from "preact";
import { fragmentOf } from "../../../lib/course/problems/link";
import { mark, type Problem } from "../../../lib/course/problems/problem";
import { reasonOf } from "../model/error-lines";
import { standaloneChapterId } from "../state/navigation/address";
import { presenting } from "../state/navigation/presenting";
import { withClipboard } from "../state/sharing/clipboard";
import { recordAttempt } from "./attempts";
import type { Progress } from "./card-frame";

export interface CardProperties {
  /** A card shows one problem; give it a `key` that changes with the problem. */
  readonly problem: Problem;
  readonly remark?: string;
  readonly progress?: Progress;
  /** Set if the answer counts towards the round in the chapter: how many problems of its rounds came before. */
  readonly placeInRounds?: number | undefined;
  /** Whether the reader has answered this very problem before, so that the answer is not saved. */
  readonly isRepeat?: boolean;
  /** The key under which an unfinished incident is saved: "review", "link" or a kind's id (incident/saved-case.ts). */
  readonly place: string;
  readonly takesFocus: boolean;
  readonly onAnswer?: (isRight: boolean) => void;
  /** The label of the button that leads on. Without it, "Another like this" does. */
  readonly next?: { readonly label: string; readonly act: () => void };
  readonly onAnother?: (answer: readonly string[]) => void;
}

/** Copies a link that holds the problem itself, and says how that went. */
function copyLink(problem: Problem, report: (text: string) => void): void {
  void withClipboard(async (copy) => {
    const course = (await import("../state/sharing/copy-link")).publicAddress();
    const address = new URL(`index.html#${fragmentOf(problem)}`, course ?? location.href).href;
    const limit = course === null ? " This course is not published on the web, so it opens only here." : "";
    report((await copy(address)) ? `The link was copied.${limit}` : `Copy this link: ${address}`);
  });
}

/**
 * Marks an answer, calls `onAnswer`, and saves the attempt, unless it is a repeat. Nothing is saved in presentation
 * mode, where the answer is the class's and not the teacher's.
 * @param report shows a status text
 */
export function saveAnswer(
  { problem, placeInRounds: place, isRepeat = false, onAnswer }: CardProperties,
  answer: readonly string[],
  report: (text: string) => void,
): void {
  const { isRight } = mark(problem, answer);
  report("");
  onAnswer?.(isRight);
  if (presenting.value || isRepeat) return;
  recordAttempt({
    id: problem.kind,
    given: problem.given,
    answer,
    isRight,
    isInRound: place !== undefined,
    place,
  }).then(
    // The text does not mark that answer, since an incident's diagnosis is marked only after the reader's actions.
    (first) => first && report("You had already answered this elsewhere, and your first answer counts."),
    (error) => report(`Your answer could not be kept: ${reasonOf(error)}`),
  );
}

export function Button({
  kind,
  act,
  children,
}: {
  kind: string;
  act: () => void;
  children: ComponentChildren;
}): JSX.Element {
  // The second click of a double click would hit the button that has taken this one's place.
  return (
    <button type="button" class={kind} onClick={({ detail }) => (detail > 1 ? undefined : act())}>
      {children}
    </button>
  );
}

/**
 * A card's key handler. A key toggles the choice in `keys` that begins with it, such as N for "none of these". Enter
 * presses the main button.
 */
export function onKey(event: KeyboardEvent, keys: readonly string[], toggle: (choice: string) => void): void {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || target.closest(".player-output, .hands")) return;
  const choice = keys.find((key) => key[0]!.toLowerCase() === event.key.toLowerCase());
  const isEnter = event.key === "Enter" && !event.shiftKey && target.closest("button, a, summary") === null;
  if (choice === undefined && !isEnter) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.repeat) return;
  if (choice === undefined) (event.currentTarget as HTMLElement).querySelector<HTMLElement>("footer .primary")?.click();
  else toggle(choice);
}

export interface Status {
  readonly problem: Problem;
  readonly status: string;
  readonly onStatus: (text: string) => void;
}

export function Footer({ problem, status, onStatus, children }: Status & { children: ComponentChildren }): JSX.Element {
  return (
    <footer>
      {children}
      {standaloneChapterId === null && (
        <Button kind="quiet problem-link" act={() => copyLink(problem, onStatus)}>
          Copy link
        </Button>
      )}
      <p role="status">{status}</p>
    </footer>
  );
}
