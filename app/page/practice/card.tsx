/** The card of one problem: it is answered in its figure, and then explained in the same figure. */
import type { ComponentChildren, JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { fragmentOf } from "../../../lib/problems/link";
import { noneOfThese } from "../../../lib/problems/none";
import { answerText, kindOf, mark, type Problem } from "../../../lib/problems/problem";
import { slug } from "../../notebook/outline";
import { announce } from "../announcer";
import { reasonOf } from "../model/errors";
import { HandCounts } from "../output/show-of-hands";
import { chapterOf } from "../state/course/course";
import { addressOf, standaloneChapterId } from "../state/navigation/address";
import { presenting } from "../state/navigation/presenting";
import { withClipboard } from "../state/sharing/clipboard";
import { recordAttempt } from "./attempts";
import { Choices } from "./choices";
import { Explanation } from "./explanation";
import { Frame, type Progress } from "./frame";

interface Properties {
  /** A card shows one problem; give it a `key` that changes with the problem. */
  readonly problem: Problem;
  readonly remark?: string;
  readonly progress?: Progress;
  /** Whether the answer counts towards the round in the chapter. */
  readonly isInRound?: boolean;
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

/** A room's answers are not the teacher's, so nothing is saved in presentation mode. */
function useAnswer({ problem, isInRound = false, onAnswer }: Properties, report: (text: string) => void) {
  const [answer, setAnswer] = useState<readonly string[] | null>(null);
  const submit = (choices: readonly string[]): void => {
    const { isRight, claim } = mark(problem, choices);
    setAnswer(choices);
    report("");
    onAnswer?.(isRight);
    announce(choices.length === 0 ? claim : `${isRight ? "Right." : "Not quite."} ${claim}`);
    if (presenting.value) return;
    recordAttempt({ id: problem.kind, given: problem.given, answer: choices, isRight, isInRound }).catch((error) =>
      report(`Your answer could not be kept: ${reasonOf(error)}`),
    );
  };
  return [answer, submit] as const;
}

function Button({ kind, act, children }: { kind: string; act: () => void; children: ComponentChildren }): JSX.Element {
  // The second click of a double click would hit the button that has taken this one's place.
  return (
    <button type="button" class={kind} onClick={({ detail }) => (detail > 1 ? undefined : act())}>
      {children}
    </button>
  );
}

/** A choice of one character is ticked by its key, "none of these" by N, and Enter presses the main button. */
function onKey(event: KeyboardEvent, keys: readonly string[], toggle: (choice: string) => void): void {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || target.closest(".player-output, .hands")) return;
  const choice = keys.find((key) => key[0]!.toLowerCase() === event.key.toLowerCase());
  const isEnter = event.key === "Enter" && !event.shiftKey && target.closest("button, a") === null;
  if (choice === undefined && !isEnter) return;
  event.preventDefault();
  event.stopPropagation();
  if (event.repeat) return;
  if (choice === undefined) (event.currentTarget as HTMLElement).querySelector<HTMLElement>("footer .primary")?.click();
  else toggle(choice);
}

function Advice({ problem, hint }: { problem: Problem; hint: string | undefined }): JSX.Element {
  const [chapter, section] = [problem.kind.split("/")[0]!, slug(kindOf(problem.kind).section)];
  return (
    <p class="problem-setting">
      {hint} {chapterOf(chapter) && <a href={addressOf(chapter, { section })}>Read the rule again</a>}
    </p>
  );
}

export function ProblemCard(properties: Properties): JSX.Element {
  const { problem, progress } = properties;
  const kind = kindOf(problem.kind);
  const { title, setting, pick, figure } = useMemo(() => kind.ask(problem.given), [problem]);
  const choices = kind.choices(problem.given);
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const [status, setStatus] = useState("");
  const [answer, submit] = useAnswer(properties, setStatus);
  const keys = choices.every((choice) => choice.length === 1 || choice === noneOfThese) ? choices : [];
  const toggle = (choice: string): void =>
    setTicked((old) =>
      kind.hasOneAnswer || (choice === noneOfThese && !old.includes(choice))
        ? [choice]
        : choices.filter((one) => one !== noneOfThese && old.includes(one) !== (one === choice)),
    );
  const check = (): void =>
    ticked.length > 0 || presenting.value ? submit(ticked) : setStatus(`Choose ${pick} first.`);
  const shared = { problem, status, onStatus: setStatus };
  if (answer !== null) return <CheckedCard {...properties} {...shared} {...{ answer, title, setting }} />;
  return (
    <Frame
      name="Problem"
      label="Work it out"
      {...properties}
      {...{ title, progress }}
      onKeyDown={(event) => onKey(event, keys, toggle)}
    >
      <p class="problem-setting">{setting}</p>
      <p class="problem-pick">Choose {pick}.</p>
      <Choices
        {...{ figure, choices }}
        label={`Choose ${pick}`}
        control={kind.hasOneAnswer ? "radio" : "checkbox"}
        stateOf={(choice) => (ticked.includes(choice) ? "ticked" : "empty")}
        onChoose={toggle}
      />
      {presenting.value && <HandCounts id={fragmentOf(problem)} choices={choices} right={[]} />}
      <Footer {...shared}>
        <Button kind="primary" act={check}>
          {presenting.value ? "Show the result" : "Check"}
        </Button>
        <span class="problem-keys">
          {keys.map((key) => (
            <kbd key={key}>{key[0]}</kbd>
          ))}
          {keys.length > 0 ? " choose, " : ""}
          <kbd>Enter</kbd> checks
        </span>
        {!presenting.value && (
          <Button kind="quiet" act={() => submit([])}>
            Show me how
          </Button>
        )}
      </Footer>
    </Frame>
  );
}

interface Status {
  readonly problem: Problem;
  readonly status: string;
  readonly onStatus: (text: string) => void;
}

function Footer({ problem, status, onStatus, children }: Status & { children: ComponentChildren }): JSX.Element {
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

function CheckedCard(
  properties: Properties & Status & { answer: readonly string[]; title: string; setting: string },
): JSX.Element {
  const { problem, progress, answer, title, setting, next, onAnother } = properties;
  const marking = useMemo(() => mark(problem, answer), [problem, answer]);
  const { isRight, claim, hint, right } = marking;
  const isShown = answer.length === 0;
  return (
    <Frame
      name="Problem"
      label={isShown ? "The answer" : isRight ? "Right" : "Not quite"}
      remark={isShown || isRight ? title : `${title} You said ${answerText(answer)}.`}
      isRight={isShown ? undefined : isRight}
      progress={progress}
      title={claim}
      takesFocus
      onKeyDown={(event) => onKey(event, [], () => {})}
    >
      {isRight ? null : <Advice problem={problem} hint={hint} />}
      <Explanation {...{ problem, answer, marking }} />
      <p class="problem-given">{setting}</p>
      {presenting.value && (
        <HandCounts id={fragmentOf(problem)} choices={kindOf(problem.kind).choices(problem.given)} right={right} />
      )}
      <Footer {...properties}>
        {next && (
          <Button kind="primary" act={next.act}>
            {next.label}
          </Button>
        )}
        {onAnother && (next === undefined || !isRight) && (
          <Button kind={next ? "" : "primary"} act={() => onAnother(answer)}>
            Another like this
          </Button>
        )}
      </Footer>
    </Frame>
  );
}
