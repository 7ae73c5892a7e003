/** The gallery's additions to its cells: the list of failures with thumbnails, and a button to share each. */
import type { JSX } from "preact";
import { failuresIn, type Failure } from "../../course/failures";
import { slug } from "../../notebook/outline";
import { failureAddress } from "../state/address";
import type { OpenChapter } from "../state/chapter";
import { withClipboard } from "../state/clipboard";

const addressOfPicture = (svg: string): string =>
  `data:image/svg+xml,${svg.replaceAll(/[%#\n]/g, (letter) => encodeURIComponent(letter))}`;

function FailureList({ failures }: { failures: readonly Failure[] }): JSX.Element {
  return (
    <nav class="failure-list" aria-label="Failures">
      {failures.map((failure) => (
        <a key={failure.id} href={failureAddress(failure.id, slug(failure.title))}>
          {failure.picture === "" ? null : <img src={addressOfPicture(failure.picture)} alt="" />}
          {failure.title}
        </a>
      ))}
    </nav>
  );
}

/** The list of failures below the first cell, or the share actions below a failure's cell. */
export function BelowInGallery({ chapter, id }: { chapter: OpenChapter; id: string }): JSX.Element | null {
  const { cells } = chapter.document;
  const failures = failuresIn(cells);
  if (id === cells[0]?.id) return <FailureList failures={failures} />;
  const failure = failures.find((one) => one.id === id);
  if (failure === undefined) return null;
  const send = (): Promise<void> =>
    withClipboard(async (copy) => (await import("../state/copy-link")).sendFailure(chapter, copy, id));
  return (
    <p class="failure-actions">
      <button
        type="button"
        class="small"
        aria-label={`Send this failure: ${failure.title}`}
        onClick={() => void send()}
      >
        Send this failure
      </button>
      <a href={failureAddress(id, slug(failure.title))}>Open it on a page of its own</a>
    </p>
  );
}
