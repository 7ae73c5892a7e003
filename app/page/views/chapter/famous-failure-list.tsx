/** Extras for the gallery, the notebook of famous failures: a list of them, and a share button for each. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { failuresIn, type FamousFailure } from "../../../course/famous-failures";
import { slug } from "../../../notebook/outline";
import { failureAddress } from "../../state/navigation/address";
import type { OpenChapter } from "../../state/chapter/chapter";
import { preventedFailures } from "../../state/course/prevented-famous-failures";
import { withClipboard } from "../../state/sharing/clipboard";

/** A story's first sentence, without Markdown's marks. */
const openingOf = ({ story: [paragraph = ""] }: FamousFailure): string =>
  paragraph.replaceAll(/ \(\[[^\]]*\]\(\S*\)\)|\]\(\S*?\)|[[*`]/g, "").split(/(?<=\.)\s/)[0]!;

function FailureList({ failures }: { failures: readonly FamousFailure[] }): JSX.Element {
  // The ticks are added after hydration, since the prerendered page has none.
  const [prevented, setPrevented] = useState<readonly string[]>([]);
  useEffect(() => setPrevented(preventedFailures()), []);
  return (
    <nav class="failure-list" aria-label="Failures">
      {failures.map((failure) => (
        <a key={failure.id} href={failureAddress(failure.id, slug(failure.title))}>
          <strong>{failure.title}</strong>
          {prevented.includes(failure.id) ? <b>✓ prevented</b> : null}
          <span>{openingOf(failure)}</span>
        </a>
      ))}
    </nav>
  );
}

/** The list of failures below the first cell, or the share actions below a failure's cell. */
export function GalleryCellFooter({ chapter, id }: { chapter: OpenChapter; id: string }): JSX.Element | null {
  const { cells } = chapter.document;
  const failures = failuresIn(cells);
  if (id === cells[0]?.id) return <FailureList failures={failures} />;
  const failure = failures.find((candidate) => candidate.id === id);
  if (failure === undefined) return null;
  const share = (): Promise<void> =>
    withClipboard(async (copy) => (await import("../../state/sharing/copy-link")).shareFailureLink(chapter, copy, id));
  return (
    <p class="failure-actions">
      <button
        type="button"
        class="small"
        aria-label={`Send this failure: ${failure.title}`}
        onClick={() => void share()}
      >
        Send this failure
      </button>
      <a href={failureAddress(id, slug(failure.title))}>Open it on a page of its own</a>
    </p>
  );
}
