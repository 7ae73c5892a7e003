/** Extras for the gallery, the notebook of famous failures: a list with thumbnails, and a share button for each. */
import type { JSX } from "preact";
import { failuresIn, type FamousFailure } from "../../../course/failures";
import { slug } from "../../../notebook/outline";
import { failureAddress } from "../../state/navigation/address";
import type { OpenChapter } from "../../state/chapter/chapter";
import { withClipboard } from "../../state/sharing/clipboard";

const svgDataUrl = (svg: string): string =>
  `data:image/svg+xml,${svg.replaceAll(/[%#\n]/g, (character) => encodeURIComponent(character))}`;

function FailureList({ failures }: { failures: readonly FamousFailure[] }): JSX.Element {
  return (
    <nav class="failure-list" aria-label="Failures">
      {failures.map((failure) => (
        <a key={failure.id} href={failureAddress(failure.id, slug(failure.title))}>
          {failure.picture === "" ? null : <img src={svgDataUrl(failure.picture)} alt="" />}
          {failure.title}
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
