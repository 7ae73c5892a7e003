/**
 * The "stage": a standalone page that shows one run, either a famous failure from the gallery or a run from a shared
 * link, to a reader who may be new to the course. It is unrelated to the stages of a lab.
 */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { FamousFailure } from "../../../course/famous-failures";
import { galleryId, isNumberedChapter, isShortAnswer, onCallId } from "../../../course/notebook-ids";
import { slug } from "../../../notebook/outline";
import { chapterNumberOf } from "../../client/course";
import { reasonOf } from "../../model/error-lines";
import { parseLinkAddress } from "../../model/link-address";
import { selfContainedCells } from "../../model/shared-cells";
import { standaloneChapterId, currentHash, failureAddress } from "../../state/navigation/address";
import { shareFailureLink } from "../../state/sharing/copy-link";
import { chapterOf } from "../../state/course/course";
import { recordPrevented } from "../../state/course/prevented-famous-failures";
import { createOwnNotebook } from "../../state/course/own-notebooks";
import { addressOf, navigateTo, homeAddress, route } from "../../state/navigation/route";
import { openStage, type RunPageStage } from "../../state/sharing/run-page";
import { Icon } from "../common/icons";
import { LinkedCodeDiff, LinkedOutputs } from "../cell/code-from-link";
import { Prose } from "../common/prose";
import { Brand } from "../shell/sidebar";
import { withClipboard } from "../../state/sharing/clipboard";
import style from "./stage.css" with { type: "text" };
import { whileWorking } from "../common/busy-button";

const Paragraphs = ({ paragraphs }: { paragraphs: readonly string[] }): JSX.Element => (
  <Prose source={paragraphs.join("\n\n")} cellId="stage" folder="notebooks" />
);

const titleOf = ({ failure, code: { chapter, link } }: RunPageStage): string =>
  failure?.title ?? link.title ?? chapterOf(chapter ?? "")?.title ?? "A run";

/** A link to the chapter or page that the run comes from. */
function SourceLink({ stage: { code } }: { stage: RunPageStage }): JSX.Element {
  const { chapter, link } = code;
  if (chapter === null) return <a href={homeAddress}>The course</a>;
  if (isShortAnswer(chapter)) return <a href={addressOf(chapter, { cell: "answer" })}>Read the answer</a>;
  if (chapter === onCallId) return <a href={addressOf(chapter)}>On call</a>;
  if (!isNumberedChapter(chapter)) return <a href={addressOf(galleryId, { cell: "title" })}>All famous failures</a>;
  const cell = link.cells.at(-1)!.cell;
  return <a href={addressOf(chapter, { cell })}>Read chapter {Number(chapterNumberOf(chapter))}</a>;
}

function scrollToRun(): void {
  document.querySelector(".stage-run")?.scrollIntoView({ block: "start" });
}

/** The buttons "What goes wrong?" and "What prevents it?". Each shows its answer as text and in the run. */
function FailureQuestions({ stage, failure }: { stage: RunPageStage; failure: FamousFailure }): JSX.Element {
  const [revealedAnswers, setRevealedAnswers] = useState<{
    readonly whatGoesWrong?: true;
    readonly whatPreventsIt?: true;
  }>({});
  // Do not replace a run that came from a link.
  const isFromLink = stage.code.link.run !== undefined;
  const [fixForThisRun = "", ...furtherRemarks] = failure.prevention;
  const showProblem = (): void => {
    setRevealedAnswers((revealed) => ({ ...revealed, whatGoesWrong: true }));
    if (isFromLink) return;
    stage.whatIf.reset();
    stage.whatIf.goTo("end");
    scrollToRun();
  };
  const showFix = (): void => {
    setRevealedAnswers((revealed) => ({ ...revealed, whatPreventsIt: true }));
    if (!isFromLink) void stage.preventFailure().then(scrollToRun);
  };
  // Rewinds the run, and offers the reader ways to change it. `whatIf` holds such changes.
  const startReadersTurn = (): void => {
    setRevealedAnswers({});
    stage.whatIf.reset();
    stage.whatIf.offerChoicesAt(stage.startTime);
    scrollToRun();
  };
  const isPrevented = stage.whatIf.changedRun.value?.verdict?.good === true;
  useEffect(() => void (isPrevented && !isFromLink && recordPrevented(failure.id)), [isPrevented]);
  const next = stage.nextFailure;
  return (
    <div class="stage-turn">
      <div class="stage-answers" aria-live="polite">
        {revealedAnswers.whatGoesWrong ? <Paragraphs paragraphs={[`**What goes wrong.** ${failure.outcome}`]} /> : null}
        {revealedAnswers.whatPreventsIt ? (
          <Paragraphs paragraphs={[`**What prevents it this time.** ${fixForThisRun}`, ...furtherRemarks]} />
        ) : null}
      </div>
      <div class="stage-buttons">
        <button type="button" onClick={showProblem}>
          What goes wrong?
        </button>
        <button type="button" onClick={showFix}>
          What prevents it?
        </button>
        <button type="button" class="primary" onClick={startReadersTurn}>
          Your turn
        </button>
      </div>
      {isPrevented ? (
        <p class="next-failure">
          {next === undefined ? (
            <a href={addressOf(galleryId, { cell: "title" })}>Back to the gallery →</a>
          ) : (
            <a href={failureAddress(next.id, slug(next.title))}>Next failure: {next.title} →</a>
          )}
        </p>
      ) : null}
    </div>
  );
}

/**
 * The sender's code, which the reader can inspect before running it, and save as a notebook. The state is "held" until
 * the reader presses Run.
 */
function SharedCode({ stage }: { stage: RunPageStage }): JSX.Element {
  const { code } = stage;
  const state = stage.state.value;
  const saveAsNotebook = async (): Promise<void> => {
    try {
      navigateTo(
        addressOf(await createOwnNotebook(titleOf(stage), selfContainedCells(code.document.notebook.peek(), code.id))),
      );
    } catch (error) {
      stage.notify(`The notebook could not be made: ${reasonOf(error)}.`);
    }
  };
  if (!code.link.appliesCleanly) {
    return (
      <div role="alert">
        <p>
          The course has changed since the link was made, so the code no longer fits. The link contains these lines:
        </p>
        <LinkedCodeDiff code={code} />
      </div>
    );
  }
  return (
    <div class="stage-code">
      {state === "held" ? (
        <p>
          This run comes with code of the sender’s own, which cannot read or change your work.{" "}
          <button type="button" class="primary" onClick={() => void stage.start()}>
            <Icon name="run" /> Run
          </button>
        </p>
      ) : null}
      <details>
        <summary>Show the code</summary>
        <LinkedCodeDiff code={code} />
        {standaloneChapterId === null ? (
          <button
            type="button"
            class="small"
            onClick={whileWorking(() => saveAsNotebook())}
            title="There it runs like your own code"
          >
            Keep as my notebook
          </button>
        ) : null}
      </details>
    </div>
  );
}

function NoticeBanner({ stage }: { stage: RunPageStage }): JSX.Element | null {
  const notice = stage.notice.value;
  if (notice === null) return null;
  return (
    <div class="banner stage-notice">
      <p>{notice.text}</p>
      {notice.action === undefined ? null : (
        <button type="button" class="small" onClick={notice.action.act}>
          {notice.action.label}
        </button>
      )}
      <button type="button" class="icon-button" aria-label="Dismiss" onClick={() => (stage.notice.value = null)}>
        <Icon name="close" />
      </button>
    </div>
  );
}

function RunSection({ stage }: { stage: RunPageStage }): JSX.Element {
  const { code } = stage;
  const state = stage.state.value;
  const warning = stage.mismatchWarning.value;
  const errorMessage = code.errorMessage.value;
  const hasFailed = code.outputs.some(({ kind }) => kind === "error");
  return (
    <section class="stage-run" aria-label="The run" aria-busy={state === "running"}>
      {errorMessage === null ? null : <p role="alert">The run cannot be computed: {errorMessage}.</p>}
      {warning === null ? null : (
        <p class="banner banner-warn" role="alert">
          {warning}
        </p>
      )}
      {state === "running" ? (
        <p role="status">
          Your browser is computing the run …{" "}
          <button type="button" class="small" onClick={() => void code.runner.interrupt()}>
            Interrupt
          </button>
        </p>
      ) : null}
      {state === "shown" ? (
        <LinkedOutputs code={code} outputIndex={hasFailed ? undefined : code.link.run?.output} />
      ) : null}
    </section>
  );
}

/** The loaded page. */
function StageContent({ stage }: { stage: RunPageStage }): JSX.Element {
  const { code, failure } = stage;
  const title = titleOf(stage);
  const isFromLink = parseLinkAddress(currentHash()) !== null;
  const isRunShown = stage.state.value === "shown";
  useEffect(() => void (document.title = `${title} · distlab`), [title]);
  return (
    <>
      <style>{style}</style>
      <header class="stage-bar">
        <Brand />
        <SourceLink stage={stage} />
      </header>
      <NoticeBanner stage={stage} />
      <main id="main" tabIndex={-1} class={failure === undefined || isFromLink ? "stage" : "stage has-story"}>
        <div class="stage-head">
          <p class="kicker">{isFromLink ? "Sent to you" : "A famous failure"}</p>
          <h1>{title}</h1>
          {failure === undefined || isFromLink ? null : <Paragraphs paragraphs={failure.story} />}
          {code.changedCells.length > 0 || !code.link.appliesCleanly ? <SharedCode stage={stage} /> : null}
        </div>
        <RunSection stage={stage} />
        {failure === undefined ? null : (
          <div class="stage-more">
            {isFromLink ? <Paragraphs paragraphs={failure.story} /> : null}
            <details>
              <summary>Show the whole answer</summary>
              <Paragraphs paragraphs={[failure.outcome, ...failure.prevention]} />
            </details>
            <button
              type="button"
              class="small"
              onClick={() => void withClipboard((copy) => shareFailureLink(stage, copy, failure.id))}
            >
              Send this failure
            </button>
          </div>
        )}
        {failure !== undefined && isRunShown ? <FailureQuestions stage={stage} failure={failure} /> : null}
        {failure === undefined && isRunShown && stage.whatIf.changedRun.value !== null ? (
          <div class="stage-turn stage-buttons">
            <button type="button" class="primary" onClick={() => void stage.whatIf.offerChoices()}>
              Your turn
            </button>
            <span class="soft">Change this run, and send it back.</span>
          </div>
        ) : null}
      </main>
    </>
  );
}

export function StagePage(): JSX.Element | null {
  const currentRoute = route.value;
  // Null while loading. A string is the reason why the link does not open.
  const [stage, setStage] = useState<RunPageStage | string | null>(null);
  useEffect(() => {
    if (currentRoute.view !== "stage") return;
    setStage(null);
    const stagePromise = openStage(currentRoute.chapter, currentHash()).catch((error: unknown) => reasonOf(error));
    void stagePromise.then(setStage);
    return () =>
      void stagePromise.then((previousStage) => typeof previousStage === "string" || previousStage.code.close());
  }, [currentRoute]);
  if (typeof stage !== "string") return stage === null ? null : <StageContent stage={stage} />;
  return (
    <main id="main" class="stage">
      <style>{style}</style>
      <h1>This run cannot be shown</h1>
      <p role="alert">The link does not open, because {stage}.</p>
      <a href={homeAddress}>Go to the course</a>
    </main>
  );
}
