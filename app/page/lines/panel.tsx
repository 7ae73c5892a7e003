/** The code that ran in one step: the lines that had an effect, its rules in full, and the fields that changed. */
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { keyLinesOf, type KeyLine } from "../../../lib/lines/effects";
import type { CodeFile, RunLines, StepLines } from "../../../lib/lines/model";
import { linesOf, momentsOf, rulesOf, type Line, type RuleRun } from "../../../lib/lines/reading";
import { CodeLine, hasRun, inSteps, moveAmongLines, outcomesOf, piecesOf, type Reading } from "./code";

/** The line that the reader has selected, to see when it ran. */
export interface ChosenLine {
  readonly file: CodeFile;
  readonly line: number;
}

export interface LinesProperties {
  readonly lines: RunLines;
  /** The step to show. Undefined if no code ran. */
  readonly step: StepLines | undefined;
  /** The event that is shown, where it has no step. */
  readonly event?: number;
  /** The steps that are shown as one moment, where the reader can choose among them. */
  readonly together?: readonly StepLines[];
  readonly onGo: (event: number) => void;
  /** Receives the steps in which the chosen line ran; an empty list if no line is chosen. */
  readonly onMark?: (steps: readonly StepLines[]) => void;
  /** Reruns without a guard. Undefined if guards cannot be switched off. */
  readonly onGuard?: ((name: string) => void) | undefined;
  /** Opens a whole file. Missing where that is not offered. */
  readonly onRead?: (file: CodeFile | undefined, choose: (chosen: ChosenLine) => void) => void;
}

/** More lines than this in a row that did not run are folded. */
const unrunMost = 5;
const momentsMost = 8;

/** A rule's lines, with each long stretch of lines to fold grouped into an array. */
function grouped(lines: readonly Line[], isKept: (line: Line) => boolean): readonly (Line | readonly Line[])[] {
  const groups: (Line | readonly Line[])[] = [];
  let row: Line[] = [];
  for (const [at, line] of lines.entries()) {
    const isShown = at === 0 || at === lines.length - 1 || isKept(line);
    if (!isShown) row.push(line);
    else {
      groups.push(...(row.length > unrunMost ? [row[0]!, row.slice(1, -1), row.at(-1)!] : row), line);
      row = [];
    }
  }
  return groups;
}

function RuleView({ run, isFirst, ...reading }: Reading & { run: RuleRun; isFirst: boolean }): JSX.Element {
  const [isWhole, setWhole] = useState(false);
  const { file, outcomes, chosen } = reading;
  const { name, from, to, about } = file.rules[run.rule]!;
  const lines = linesOf(file).slice(from - 1, to);
  const outdent = lines[0]!.text.search(/\S/);
  return (
    <div class="code-rule" role="group" aria-label={`${name} in ${file.name}`} data-file={file.name}>
      <p class="code-about">
        <span class="code-file">{file.name}</span>
        {about?.replaceAll("`", "")}
      </p>
      {grouped(lines, (line) => isWhole || line.number === chosen || hasRun(line, outcomes)).map((line) =>
        "number" in line ? (
          <CodeLine
            key={line.number}
            {...reading}
            line={line}
            outdent={outdent}
            isFirst={isFirst && line.number === run.lines[0]}
          />
        ) : (
          <button type="button" key={line[0]!.number} class="link code-fold" onClick={() => setWhole(true)}>
            Show {line.length} lines that did not run
          </button>
        ),
      )}
    </div>
  );
}

/** The first guard that prevented something in this step. */
function AppliedGuard({ files, step }: { files: RunLines["files"]; step: StepLines }): JSX.Element | null {
  const guard = step.hits
    .map(([file, site, outcome]) => outcome === 0 && files[file]!.sites[site]!.guard)
    .find(Boolean);
  return guard ? (
    <p class="code-decision">
      <b>This rule applied:</b> “{guard}”.
    </p>
  ) : null;
}

/** Functions with more lines than this, all together, do not fit in the panel. */
const linesInView = 14;

/** A long step opens on its key lines; its functions follow in full. */
function Summary({
  files,
  step,
  keys,
}: {
  files: RunLines["files"];
  step: StepLines;
  keys: readonly KeyLine[];
}): JSX.Element | null {
  const rules = rulesOf(files, step).map(({ file, rule }) => files[file]!.rules[rule]!);
  if (keys.length === 0 || rules.reduce((sum, { from, to }) => sum + to - from + 3, 0) <= linesInView) return null;
  return (
    <div class="code-summary" role="group" aria-label="Lines with an effect, and their conditions">
      {keys.map(({ file, rule, line, isEffect }, at) => {
        const first = keys.findIndex((key) => key.file === file && key.rule === rule);
        const indent = Math.max(0, line.text.search(/\S/) - keys[first]!.line.text.search(/\S/));
        return (
          <div key={at} class={first === at ? "key-line is-first" : "key-line"} data-effect={isEffect || undefined}>
            <span class="code-number">{line.number}</span>
            <code style={{ "--indent": `${indent}ch` }}>
              {piecesOf(line, { file: files[file]!, outcomes: outcomesOf(step.hits, file) })}
            </code>
          </div>
        );
      })}
      <p class="code-about">The lines in bold changed state, sent or saved something. All code of this step follows.</p>
    </div>
  );
}

/** The message shown for a step in which no code ran. */
function NoCode({ lines, step, event, onGo }: LinesProperties & { event: number }): JSX.Element {
  const next = lines.steps.find((one) => one.event > event && one.hits.length > 0);
  return (
    <p class="code-silence">
      {silenceOf(lines, step, event)}{" "}
      {next === undefined ? null : (
        <button type="button" class="link" onClick={() => onGo(next.event)}>
          Skip to the next code
        </button>
      )}
    </p>
  );
}

function Changes({ changes }: StepLines): JSX.Element {
  if (changes.length === 0) return <p class="code-changes soft">No field changed.</p>;
  return (
    <ul class="code-changes" aria-label="Fields that changed" tabIndex={0}>
      {changes.map(({ field, before, after }) => (
        <li key={field}>
          <b>{field}</b>{" "}
          {before === null ? null : (
            <>
              <span class="unseen">was </span>
              <del>{before}</del> <span aria-hidden="true">→</span>
              <span class="unseen">and is now</span>{" "}
            </>
          )}
          {after ?? <i>gone</i>}
        </li>
      ))}
    </ul>
  );
}

/** A step's inputs and, for a learner's node, its printed lines and local variables. */
function Values({ printed = [], locals = [] }: StepLines): JSX.Element | null {
  if (printed.length + locals.length === 0) return null;
  return (
    <ul class="code-changes code-values" aria-label="Printed lines and local variables" tabIndex={0}>
      {printed.map((line, at) => (
        <li key={at}>
          <b>printed</b> {line}
        </li>
      ))}
      {locals.map((line) => (
        <li key={line}>
          <span class="soft">{line.slice(0, line.indexOf(": ") + 1)}</span>
          {line.slice(line.indexOf(": ") + 1)}
        </li>
      ))}
    </ul>
  );
}

interface MomentsProperties extends Pick<LinesProperties, "lines" | "onGo"> {
  readonly chosen: ChosenLine;
  readonly moments: readonly StepLines[];
  readonly event: number;
  readonly onClose: () => void;
}

/** Lists the steps in which the chosen line ran. If there are many, only those near the current step are listed. */
function Moments({
  lines: { part },
  chosen: { file, line },
  moments,
  event,
  onGo,
  onClose,
}: MomentsProperties): JSX.Element {
  const [previous, next] = [moments.findLast((one) => one.event < event), moments.find((one) => one.event > event)];
  const here = moments.findLastIndex((one) => one.event <= event);
  const from = Math.floor(Math.max(0, here) / momentsMost) * momentsMost;
  const run = part ? `this part of the run (events ${part[0]} to ${part[1]})` : "this run";
  const way = (to: StepLines | undefined, label: string, sign: string): JSX.Element => (
    <button
      type="button"
      class="small"
      aria-label={label}
      title={label}
      aria-disabled={!to}
      onClick={() => to && onGo(to.event)}
    >
      {sign}
    </button>
  );
  return (
    <div class="code-moments" role="group" aria-label="When the line ran">
      <p role="status">
        <b>
          Line {line} of {file.name}{" "}
          {moments.length === 0 ? `never ran in a step of ${run}` : `${inSteps(moments.length)} of ${run}`}.
        </b>{" "}
        <code>{linesOf(file)[line - 1]!.text.trim()}</code>
      </p>
      <button type="button" class="small" onClick={onClose}>
        Unmark
      </button>
      {moments.length === 0 ? null : (
        <div>
          {way(previous, "Previous time it ran", "‹")}
          {way(next, "Next time it ran", "›")}
          {moments.slice(from, from + momentsMost).map((one) => (
            <button
              type="button"
              key={one.event}
              class="small"
              aria-current={one.event === event}
              onClick={() => onGo(one.event)}
            >
              {[one.node, one.when ?? `call ${one.event + 1}`].filter(Boolean).join(" · ")}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/** Why a step shows no code. */
function silenceOf({ differsAt, silence }: RunLines, step: StepLines | undefined, event: number): string {
  if (silence !== undefined) return silence;
  if (differsAt !== undefined && event >= differsAt)
    return "This run behaved differently when it was replayed, so the lines that ran cannot be shown from here on. A handler probably uses something that is not in its state.";
  if (step?.silence !== undefined) return step.silence;
  return step
    ? "The code for this step cannot be shown, because it is neither in a cell nor in one of the course's protocols."
    : "No node handles a message or a timer in this step.";
}

/** Scrolls the code so that what matters most is in view: the chosen line, or else the first effect. */
function bringIntoView(code: HTMLElement): void {
  const wanted = code.querySelector(".is-chosen") ?? code.querySelector("[data-effect]");
  code.scrollTop = 0;
  const below = (wanted?.getBoundingClientRect().bottom ?? 0) - code.getBoundingClientRect().bottom;
  if (wanted && below > -8) code.scrollTop = below + code.clientHeight / 3;
}

function Together({
  together,
  step,
  onGo,
}: Required<Pick<LinesProperties, "together" | "step" | "onGo">>): JSX.Element {
  return (
    <div class="code-together" role="group" aria-label="Whose code is shown">
      {together.map((one) => (
        <button type="button" key={one.event} class="small" aria-current={one === step} onClick={() => onGo(one.event)}>
          {one.node}
        </button>
      ))}
    </div>
  );
}

/** The steps in which the chosen line ran. They are marked for as long as it is chosen. */
function useMoments({ lines, onMark }: LinesProperties, chosen: ChosenLine | null): readonly StepLines[] {
  const moments = useMemo(() => {
    // Compare by text, since each kernel reply has a new object for a cell's file.
    const file = lines.files.findIndex(({ text }) => text === chosen?.file.text);
    return file < 0 ? [] : momentsOf(lines, file, chosen!.line);
  }, [lines, chosen]);
  useLayoutEffect(() => {
    onMark?.(moments);
    return () => onMark?.([]);
  }, [moments, onMark]);
  return moments;
}

export function LinesPanel(properties: LinesProperties): JSX.Element {
  const { lines, step, event = step?.event ?? 0, together = [], onGo, onGuard, onRead } = properties;
  const { files } = lines;
  const [chosen, setChosen] = useState<ChosenLine | null>(null);
  const code = useRef<HTMLDivElement>(null);
  const moments = useMoments(properties, chosen);
  // The line with the focus may be gone in the next step; the keys must go on working.
  const hadFocus = code.current?.parentElement?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) code.current!.focus({ preventScroll: true });
  });
  useLayoutEffect(() => bringIntoView(code.current!), [step]);
  const rules = step ? rulesOf(files, step) : [];
  const keys = step ? keyLinesOf(files, step) : [];
  const first = rules[0] && files[rules[0].file]!;
  const onKeyDown = (key: KeyboardEvent): void => {
    if (key.key !== "Escape" || chosen === null) return moveAmongLines(key);
    key.stopPropagation();
    setChosen(null);
  };
  return (
    <div role="group" class="code-panel" aria-label="The code of this step" data-event={event} onKeyDown={onKeyDown}>
      <div class="code-head">
        <strong>{[step?.node, first?.rules[rules[0]!.rule]!.name].filter(Boolean).join(" · ")}</strong>
        {onRead && files.length > 0 ? (
          <button type="button" class="link" onClick={() => onRead(first, setChosen)}>
            Read the protocol
          </button>
        ) : null}
        {together.length > 1 ? <Together {...{ together, step, onGo }} /> : null}
        {step ? <AppliedGuard files={files} step={step} /> : null}
        {step?.note ? <p class="bad">{step.note}</p> : null}
      </div>
      <div class="code-lines" ref={code} tabIndex={0} role="group" aria-label="Lines" translate={false}>
        {rules.length === 0 ? <NoCode {...properties} event={event} /> : <Summary {...{ files, keys }} step={step!} />}
        {rules.map((run, at) => {
          const file = files[run.file]!;
          const line = chosen?.file.text === file.text ? chosen.line : undefined;
          return (
            <RuleView
              key={`${run.file} ${run.rule}`}
              run={run}
              isFirst={at === 0}
              file={file}
              outcomes={outcomesOf(step!.hits, run.file)}
              effects={keys.filter((key) => key.isEffect && key.file === run.file).map((key) => key.line.number)}
              chosen={line}
              onLine={(number) => setChosen(number === line ? null : { file, line: number })}
              onGuard={onGuard}
            />
          );
        })}
      </div>
      {step && (step.node !== "" || step.changes.length > 0) ? <Changes {...step} /> : null}
      {step ? <Values {...step} /> : null}
      {chosen ? <Moments {...{ lines, chosen, moments, event, onGo }} onClose={() => setChosen(null)} /> : null}
    </div>
  );
}
