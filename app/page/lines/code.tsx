/** Highlighted source lines, marked with what ran. Executable lines are buttons, navigable with the arrow keys. */
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { highlightTree } from "@lezer/highlight";
import { signal, type ReadonlySignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import type { CodeFile, Hit } from "../../../lib/lines/model";
import { linesOf, type Line } from "../../../lib/lines/reading";
import { codeColours } from "../editor/theme";
import { whenIdle } from "../near";

const knownColours = new WeakMap<CodeFile, ReadonlySignal<readonly string[]>>();

/** The CSS class of each character. Parsing is slow, so the classes are filled in when the browser is idle. */
function coloursOf(file: CodeFile): readonly string[] {
  const known = knownColours.get(file);
  if (known) return known.value;
  const colours = signal<readonly string[]>([]);
  const parse = (): void => {
    const found = Array.from({ length: file.text.length }, () => "");
    const tree = typescriptLanguage.parser.parse(file.text);
    highlightTree(tree, codeColours, (from, to, classes) => void found.fill(classes, from, to));
    colours.value = found;
  };
  knownColours.set(file, colours);
  whenIdle(parse);
  return colours.value;
}

/** The outcome of an instrumented statement or condition. `both`: it was true once and false another time. */
export type Outcome = "ran" | "true" | "false" | "both";

/** The outcomes in one file, by site index. */
export function outcomesOf(hits: readonly Hit[], file: number): ReadonlyMap<number, Outcome> {
  const outcomes = new Map<number, Outcome>();
  for (const [, site, truth] of hits.filter(([of]) => of === file)) {
    const outcome = truth === undefined ? "ran" : truth === 1 ? "true" : "false";
    outcomes.set(site, (outcomes.get(site) ?? outcome) === outcome ? outcome : "both");
  }
  return outcomes;
}

/** A file to display, with its coverage and click handlers. */
export interface Reading {
  readonly file: CodeFile;
  /** The outcomes by site index. Undefined if no run is shown. */
  readonly outcomes?: ReadonlyMap<number, Outcome> | undefined;
  /** The numbers of the lines that changed state, sent or saved something. */
  readonly effects?: readonly number[] | undefined;
  readonly chosen?: number | undefined;
  /** In how many steps of the run a line ran, where the whole run is shown at once. */
  readonly timesOf?: ((line: number) => number) | undefined;
  readonly onLine?: ((line: number) => void) | undefined;
  readonly onGuard?: ((name: string) => void) | undefined;
}

export const hasRun = ({ sites }: Line, outcomes: Reading["outcomes"]): boolean =>
  sites.some((site) => outcomes?.has(site));

export const inSteps = (steps: number): string => `ran in ${steps} ${steps === 1 ? "step" : "steps"}`;

const signs = { true: "✓", false: "✗", both: "✓✗" } as const;

/** A guard's name says what happens when its condition is false: a ✗ beside that name would read backwards. */
function OutcomeSign({ outcome, isGuard }: { outcome: keyof typeof signs; isGuard: boolean }): JSX.Element {
  const words = outcome === "both" ? "true and false" : outcome;
  if (isGuard) {
    const isPassed = outcome === "true";
    return (
      <span class={`code-outcome is-guard is-${isPassed}`} title={`Its condition was ${words}`}>
        {isPassed ? "passed" : "rule applied"}
      </span>
    );
  }
  return (
    <span class={`code-outcome is-${outcome}`} role="img" aria-label={`(${words})`} title={words}>
      {signs[outcome]}
    </span>
  );
}

function Guard({ name, onGuard, children }: { name: string; children: ComponentChildren } & Reading): JSX.Element {
  const act = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
    onGuard!(name);
  };
  const label = `Run without the guard “${name}”`;
  // Not a `button` element, so that its text wraps with the surrounding code.
  return (
    <span
      role="button"
      tabIndex={0}
      class="code-guard"
      aria-label={label}
      title={label}
      onClick={act}
      onKeyDown={(event) => (event.key === " " || event.key === "Enter") && act(event)}
    >
      {children}
    </span>
  );
}

/** Renders a line's highlighted tokens and outcome marks, without its indentation. */
export function piecesOf(line: Line, reading: Reading): JSX.Element[] {
  const { file, outcomes, timesOf, onGuard } = reading;
  const colours = coloursOf(file);
  const end = line.start + line.text.trimEnd().length;
  const isMarked = hasRun(line, outcomes);
  // Exclude the enclosing statement that defines this rule.
  const rule = file.sites[line.sites[0] ?? -1]?.rule ?? Infinity;
  const here = [...file.sites.entries()].filter(
    ([, site]) => site.rule >= rule && site.start < end && site.end > line.start,
  );
  const classOf = (at: number): string => {
    const around = isMarked ? here.filter(([, site]) => site.start <= at && at < site.end) : [];
    const isSkipped = around.length > 0 && !outcomes!.has(around.at(-1)![0]);
    return isSkipped ? "is-skipped" : (colours[at] ?? "");
  };
  const ends = new Set(here.map(([, site]) => site.end));
  const pieces: JSX.Element[] = [];
  for (let from = end - line.text.trim().length, to = from + 1; from < end; from = to++) {
    const classes = classOf(from);
    while (to < end && !ends.has(to) && classOf(to) === classes) to += 1;
    const text = file.text.slice(from, to);
    const piece = <span class={classes || undefined}>{text}</span>;
    const name = onGuard && here.find(([, { guard }]) => guard === text.slice(1, -1))?.[1].guard;
    pieces.push(
      name ? (
        <Guard {...reading} name={name}>
          {piece}
        </Guard>
      ) : (
        piece
      ),
    );
    for (const [number, site] of timesOf ? [] : here) {
      const outcome = site.end === to ? outcomes?.get(number) : undefined;
      if (outcome === undefined || outcome === "ran") continue;
      pieces.push(<OutcomeSign outcome={outcome} isGuard={site.guard !== undefined} />);
    }
  }
  return pieces;
}

/**
 * @param outdent how many leading spaces to remove
 * @param isFirst whether this line is the tab stop
 */
export function CodeLine(properties: Reading & { line: Line; outdent?: number; isFirst: boolean }): JSX.Element {
  const { line, outcomes, chosen, timesOf, onLine, outdent = 0, isFirst } = properties;
  const { number, sites, text } = line;
  const canRun = outcomes !== undefined && sites.length > 0;
  const ran = hasRun(line, outcomes);
  const times = canRun ? timesOf?.(number) : undefined;
  const words = times === undefined ? (ran ? "ran" : "did not run") : ran ? inSteps(times) : "never ran";
  const indent = Math.max(0, text.length - text.trimStart().length - outdent);
  // Selecting text to copy it does not choose a line.
  const choose = (event: MouseEvent): void =>
    void ((event.detail === 0 || getSelection()?.isCollapsed !== false) && onLine?.(number));
  return (
    <div
      class={`code-line${canRun ? (ran ? " has-run" : " has-not-run") : ""}${chosen === number ? " is-chosen" : ""}`}
      data-line={number}
      data-effect={properties.effects?.includes(number) || undefined}
      onClick={canRun ? choose : undefined}
    >
      {canRun ? (
        <button
          type="button"
          class="code-number"
          tabIndex={isFirst ? 0 : -1}
          aria-label={`Line ${number}, ${words}`}
          aria-pressed={chosen === number}
          title="When did this line run?"
        >
          {number}
        </button>
      ) : (
        <span class="code-number" aria-hidden="true">
          {number}
        </span>
      )}
      <code style={{ "--indent": `${indent}ch` }}>{piecesOf(line, properties)}</code>
      {times === undefined ? null : (
        <span class="code-times" aria-hidden="true">
          {ran ? `${times}×` : "never ran"}
        </span>
      )}
    </div>
  );
}

/** The whole file. */
export function CodeFileView(reading: Reading): JSX.Element {
  const lines = linesOf(reading.file);
  const first = lines.find(({ sites }) => sites.length > 0);
  return (
    <>
      {lines.map((line) => (
        <CodeLine key={line.number} {...reading} line={line} isFirst={line === first} />
      ))}
    </>
  );
}

/** The key handler of the lines' container: up and down move the focus between line buttons. */
export function moveAmongLines(event: KeyboardEvent): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>("button.code-number")];
  const at = buttons.indexOf(event.target as HTMLElement);
  if (by === undefined) return;
  // The page would go to another cell.
  event.stopPropagation();
  if (at < 0) return;
  event.preventDefault();
  buttons[at + by]?.focus();
}
