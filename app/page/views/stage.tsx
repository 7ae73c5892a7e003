/** The stage: a page for one run, a famous failure or a shared link, for a reader who may be new to the course. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Failure } from "../../course/failures";
import { galleryId, isNumbered, isShortAnswer } from "../../course/numbered";
import { numberOf } from "../client/course";
import { reasonOf } from "../model/errors";
import { linkIn } from "../model/link-address";
import { cellsAlone } from "../model/sent-cells";
import { aloneWith, hashOf } from "../state/address";
import { sendFailure } from "../state/copy-link";
import { chapterOf } from "../state/course";
import { makeNotebook } from "../state/notebooks";
import { addressOf, go, homeAddress, route } from "../state/route";
import { openStage, type Stage } from "../state/stage";
import { Icon } from "./icons";
import { ForeignCode, LinkedOutputs } from "./linked";
import { Prose } from "./prose";
import { Brand } from "./sidebar";
import { withClipboard } from "../state/clipboard";

const Text = ({ paragraphs }: { paragraphs: readonly string[] }): JSX.Element => (
  <Prose source={paragraphs.join("\n\n")} cellId="stage" folder="notebooks" />
);

const titleOf = ({ failure, code: { chapter, linked } }: Stage): string =>
  failure?.title ?? linked.title ?? chapterOf(chapter ?? "")?.title ?? "A run";

/** A link to the chapter or page that the run comes from. */
function WayOn({ stage: { code } }: { stage: Stage }): JSX.Element {
  const { chapter, linked } = code;
  if (chapter === null) return <a href={homeAddress}>The course</a>;
  if (isShortAnswer(chapter)) return <a href={addressOf(chapter, { cell: "answer" })}>Read the answer</a>;
  if (!isNumbered(chapter)) return <a href={addressOf(galleryId, { cell: "title" })}>All famous failures</a>;
  const cell = linked.cells.at(-1)!.cell;
  return <a href={addressOf(chapter, { cell })}>Read chapter {Number(numberOf(chapter))}</a>;
}

function bringIntoView(): void {
  document.querySelector(".stage-run")?.scrollIntoView({ block: "start" });
}

/** The buttons "What goes wrong?" and "What prevents it?". Each shows its answer as text and in the run. */
function Questions({ stage, failure }: { stage: Stage; failure: Failure }): JSX.Element {
  const [answers, setAnswers] = useState<{ readonly wrong?: true; readonly rescue?: true }>({});
  // Do not replace a run that came from a link.
  const isSent = stage.code.linked.run !== undefined;
  const [once = "", ...always] = failure.rescue;
  const showWrong = (): void => {
    setAnswers({ ...answers, wrong: true });
    if (isSent) return;
    stage.whatIf.reset();
    stage.whatIf.goTo("end");
    bringIntoView();
  };
  const showRescue = (): void => {
    setAnswers({ ...answers, rescue: true });
    if (!isSent) void stage.rescue().then(bringIntoView);
  };
  const takeTurn = (): void => {
    setAnswers({});
    stage.whatIf.reset();
    stage.whatIf.goTo(stage.begin);
    bringIntoView();
    void stage.whatIf.offerNow();
  };
  return (
    <div class="stage-turn">
      <div class="stage-answers" aria-live="polite">
        {answers.wrong ? <Text paragraphs={[`**What goes wrong.** ${failure.wrong}`]} /> : null}
        {answers.rescue ? <Text paragraphs={[`**What prevents it this time.** ${once}`, ...always]} /> : null}
      </div>
      <div class="stage-buttons">
        <button type="button" onClick={showWrong}>
          What goes wrong?
        </button>
        <button type="button" onClick={showRescue}>
          What prevents it?
        </button>
        <button type="button" class="primary" onClick={takeTurn}>
          Your turn
        </button>
      </div>
    </div>
  );
}

/** The sender's code, which the reader can inspect before running it, and save as a notebook. */
function SentCode({ stage }: { stage: Stage }): JSX.Element {
  const { code } = stage;
  const state = stage.state.value;
  const keep = async (): Promise<void> => {
    try {
      go(addressOf(await makeNotebook(titleOf(stage), cellsAlone(code.document.notebook.peek(), code.id))));
    } catch (error) {
      stage.notify(`The notebook could not be made: ${reasonOf(error)}.`);
    }
  };
  if (!code.linked.isWhole) {
    return (
      <div role="alert">
        <p>
          The course has changed since the link was made, so the code no longer fits. The link contains these lines:
        </p>
        <ForeignCode code={code} />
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
        <ForeignCode code={code} />
        {aloneWith === null ? (
          <button type="button" class="small" onClick={() => void keep()} title="There it runs like your own code">
            Keep as my notebook
          </button>
        ) : null}
      </details>
    </div>
  );
}

function Told({ stage }: { stage: Stage }): JSX.Element | null {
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

function Run({ stage }: { stage: Stage }): JSX.Element {
  const { code } = stage;
  const [state, doubt, fault] = [stage.state.value, stage.doubt.value, code.fault.value];
  const hasFailed = code.outputs.some(({ kind }) => kind === "error");
  return (
    <section class="stage-run" aria-label="The run" aria-busy={state === "running"}>
      {fault === null ? null : <p role="alert">The run cannot be computed: {fault}.</p>}
      {doubt === null ? null : (
        <p class="banner banner-warn" role="alert">
          {doubt}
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
      {state === "shown" ? <LinkedOutputs code={code} only={hasFailed ? undefined : code.linked.run?.output} /> : null}
    </section>
  );
}

function Staged({ stage }: { stage: Stage }): JSX.Element {
  const { code, failure } = stage;
  const [title, isSent] = [titleOf(stage), linkIn(hashOf()) !== null];
  const isShown = stage.state.value === "shown";
  useEffect(() => void (document.title = `${title} · distlab`), [title]);
  return (
    <>
      <header class="stage-bar">
        <Brand />
        <WayOn stage={stage} />
      </header>
      <Told stage={stage} />
      <main id="main" tabIndex={-1} class={failure === undefined || isSent ? "stage" : "stage has-story"}>
        <div class="stage-head">
          <p class="kicker">{isSent ? "Sent to you" : "A famous failure"}</p>
          <h1>{title}</h1>
          {failure === undefined || isSent ? null : <Text paragraphs={failure.story} />}
          {code.foreign.length > 0 || !code.linked.isWhole ? <SentCode stage={stage} /> : null}
        </div>
        <Run stage={stage} />
        {failure === undefined ? null : (
          <div class="stage-more">
            {isSent ? <Text paragraphs={failure.story} /> : null}
            <details>
              <summary>Show the whole answer</summary>
              <Text paragraphs={[failure.wrong, ...failure.rescue]} />
            </details>
            <button
              type="button"
              class="small"
              onClick={() => void withClipboard((copy) => sendFailure(stage, copy, failure.id))}
            >
              Send this failure
            </button>
          </div>
        )}
        {failure !== undefined && isShown ? <Questions stage={stage} failure={failure} /> : null}
        {failure === undefined && isShown && stage.whatIf.future.value !== null ? (
          <div class="stage-turn stage-buttons">
            <button type="button" class="primary" onClick={() => void stage.whatIf.offerNow()}>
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
  const place = route.value;
  const [stage, setStage] = useState<Stage | string | null>(null);
  useEffect(() => {
    if (place.view !== "stage") return;
    setStage(null);
    const opened = openStage(place.chapter, hashOf()).catch((error: unknown) => reasonOf(error));
    void opened.then(setStage);
    return () => void opened.then((old) => typeof old === "string" || old.code.close());
  }, [place]);
  if (typeof stage !== "string") return stage === null ? null : <Staged stage={stage} />;
  return (
    <main id="main" class="stage">
      <h1>This run cannot be shown</h1>
      <p role="alert">The link does not open, because {stage}.</p>
      <a href={homeAddress}>Go to the course</a>
    </main>
  );
}
