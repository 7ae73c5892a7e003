/** Banners for problems with the kernel, the server or saving, and for notices, each with its actions. */
import type { ComponentChildren, JSX } from "preact";
import { isSite } from "../../client/site/site";
import type { OpenChapter } from "../../state/chapter/chapter";
import { PreviousPortBanner } from "../common/previous-port-banner";
import { removedTextId } from "../../state/saving/removed-text";
import { homeAddress } from "../../state/navigation/address";
import { FileWarnings, isAboutNotebook, warningAbout } from "../common/file-warnings";
import { Icon } from "../common/icons";
import { hasUnsavedRecords } from "../../state/saving/unsaved-records";
import { whileWorking } from "../common/busy-button";

function Banner({ tone, children }: { tone: "bad" | "warn" | "plain"; children: ComponentChildren }): JSX.Element {
  return <div class={`banner banner-${tone}`}>{children}</div>;
}

/** An error banner with a retry button, for content that failed to load. */
export function LoadErrorBanner({
  subject,
  reason,
  load,
}: {
  /** The content's name, which begins the sentence: "This exercise". */
  subject: string;
  reason: string;
  /** Retries the loading. */
  load: () => unknown;
}): JSX.Element {
  return (
    <div class="banner banner-bad" role="alert">
      <p>
        <strong>{subject} cannot be loaded:</strong> {reason}
      </p>
      <button type="button" class="small" onClick={whileWorking(() => load())}>
        Try again
      </button>
    </div>
  );
}

interface Properties {
  readonly chapter: OpenChapter;
  /** False in a workbench. What concerns only the chapter's cells then waits until the reader is back at them. */
  readonly showsCells?: boolean;
}

/** Reports that the kernel, which runs the cells, has crashed, cannot start or cannot be reached. */
function KernelBanner({ chapter, showsCells }: Required<Properties>): JSX.Element | null {
  const state = chapter.kernel.state.value;
  if (!showsCells && state.kind !== "unreachable") return null;
  if (state.kind === "dead") {
    return (
      <Banner tone="bad">
        <p>
          <strong>The code stopped unexpectedly.</strong> Variables were cleared; your text is safe.
        </p>
        <button type="button" class="small primary" onClick={whileWorking(() => chapter.restart())}>
          Restart
        </button>
        <button type="button" class="small" onClick={whileWorking(() => chapter.restartAndRunAll())}>
          Restart and run all
        </button>
      </Banner>
    );
  }
  if (state.kind === "unreachable") {
    return (
      <Banner tone="warn">
        <p>
          <strong>The server does not answer.</strong> You can go on reading and writing: your text is kept in this
          browser and saved as soon as the server is back at this address ({location.host}).
        </p>
      </Banner>
    );
  }
  if (state.kind === "failed") {
    return (
      <Banner tone="bad">
        <p>
          <strong>Code cannot run:</strong> {state.reason}
        </p>
        <button type="button" class="small primary" onClick={whileWorking(() => chapter.restart())}>
          Try again
        </button>
      </Banner>
    );
  }
  return null;
}

function SaveBanner({ chapter }: { chapter: OpenChapter }): JSX.Element | null {
  const state = chapter.saver.state.value;
  if (state.kind !== "failed" || chapter.kernel.state.value.kind === "unreachable") return null;
  return (
    <Banner tone="warn">
      <p>
        <strong>This chapter could not be saved:</strong> {state.reason}. Your text is kept in this browser; the page
        goes on trying.
      </p>
      <button type="button" class="small" onClick={whileWorking(() => chapter.saver.saveNow())}>
        Try now
      </button>
    </Banner>
  );
}

export function Banners({ chapter, showsCells = true }: Properties): JSX.Element {
  // A chapter that cannot be opened shows its warning in place of its cells.
  const ownWarning = typeof chapter.loading.value === "object" ? undefined : warningAbout(chapter.id);
  return (
    <div class="banners">
      <PreviousPortBanner />
      <FileWarnings concerns={(warning) => !isAboutNotebook(warning) || warning === ownWarning} />
      <KernelBanner chapter={chapter} showsCells={showsCells} />
      <SaveBanner chapter={chapter} />
      {hasUnsavedRecords.value ? (
        <Banner tone="warn">
          <p>
            <strong>Your points and progress could not be saved:</strong>{" "}
            {isSite ? "this browser has no space left" : "the disk is full, or cannot be written"}. Keep this page open:
            it tries again with your next step.
          </p>
        </Banner>
      ) : null}
      {(showsCells ? chapter.notices.value : []).map(({ id, text, action, earlierCopy }) => (
        <Banner tone="plain" key={id}>
          <p>
            {text}
            {earlierCopy && (
              <>
                {" "}
                <a href={homeAddress + encodeURIComponent(earlierCopy)}>
                  {earlierCopy === removedTextId ? "Open it" : "Open your earlier version"}
                </a>
              </>
            )}
          </p>
          {action === undefined ? null : (
            <button
              type="button"
              class="small"
              onClick={() => {
                chapter.dismiss(id);
                action.act();
              }}
            >
              {action.label}
            </button>
          )}
          <button type="button" class="icon-button" aria-label="Dismiss" onClick={() => chapter.dismiss(id)}>
            <Icon name="close" />
          </button>
        </Banner>
      ))}
    </div>
  );
}
