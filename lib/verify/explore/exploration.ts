/** What an exploration found: verdicts, counts, and the shortest wrong run. */
import { remarkLine } from "../../options/remarks";
import type { Property } from "../../protocol";
import type { HandlerError } from "../../step";
import type { Traced } from "../../trace/replay";
import type { TraceEvent } from "../../trace/trace";
import type { WayOn } from "./graph";
import { counted, grouped } from "./limits";
import type { Stop } from "./limits";

/** A property, to be judged on the current row. */
export interface CheckedProperty {
  readonly kind: Property["kind"];
  readonly name: string;
  /** True, or a sentence that says what is wrong (empty where the property gave none). */
  judge(): true | string;
}

/** A run that shows something: drawn by `spaceTime` and `player` like a simulation's run. */
export interface Counterexample extends Traced {
  /** The property that it is about. */
  readonly property: string;
  /** What is wrong at its end: the property, and what it says about it. */
  readonly sentence: string;
  /** How many steps it has: messages handled, timers fired, and faults. */
  readonly steps: number;
  /** The run in words, a line for each step. */
  readonly lines: readonly string[];
  /** Where a goal is out of reach: one way on from there, in words, until nothing changes any more. Empty elsewhere. */
  readonly linesAfter: readonly string[];
  /**
   * Where a goal is out of reach: why nothing leads to it at the end of `linesAfter`. A line for each node says what it
   * can still do, and which messages it missed or ignored. Empty elsewhere.
   */
  readonly reasons: readonly string[];
  /** The lines, numbered, and the sentence. */
  toString(): string;
}

/** What is known about one property. */
export interface Verdict {
  readonly property: string;
  readonly kind: Property["kind"];
  /**
   * `unknown` where a limit or a bound ended the runs that could tell. What `always` holds is said of the states within
   * the bounds; that something `sometimes` happens may be shown beyond them, and `canAlwaysReach` asks how runs go on.
   */
  readonly outcome: "held" | "violated" | "unknown";
  /** For example `holds in all 412,331 states`. */
  readonly text: string;
  /** A run that violates the property, or one that shows what `sometimes` happens. */
  readonly run?: Counterexample;
  /** Where a `sometimes` never happens: a run without faults that shows what happens instead, in its `linesAfter`. */
  readonly instead?: Counterexample;
}

/** A handler that threw, or that did what no handler may. */
export interface ExplorationFailure {
  readonly error: HandlerError;
  /** The run that leads there; missing where a handler is not deterministic, so that no run can be repeated. */
  readonly run?: Counterexample;
}

/** The result of `explore`. */
export interface Exploration {
  /** Whether every property held, in every run that the bounds allow. Where one is unknown, this is false. */
  readonly holds: boolean;
  /** Whether everything that can be reached within `within`, `firings` and `faults` was explored. */
  readonly complete: boolean;
  /** Why it stopped early, where it did. */
  readonly stoppedBy?: Stop;
  readonly verdicts: readonly Verdict[];
  /** The first run that violates a property; breadth first it is a shortest one. */
  readonly counterexample?: Counterexample;
  /** What failed first, in the form that a simulation gives it. */
  readonly violation?: { readonly property: string; readonly what: string } | undefined;
  /** A handler's failure, with `onFailure: "report"`. */
  readonly failure?: ExplorationFailure;
  /** Distinct states; with symmetry, distinct but for an exchange of names. */
  readonly distinct: number;
  /** Steps taken, those that led to known states among them; a step that changes nothing is none. */
  readonly generated: number;
  /**
   * How many steps from the beginning it came: all states up to there were judged (depth first: the most steps that
   * were taken). Where a violation ended it, the steps that lead there.
   */
  readonly depth: number;
  /** Distinct states from which no step is possible. */
  readonly deadEnds: number;
  /** Distinct states from which no steps were taken, because they are not `within`. */
  readonly leftOut: number;
  /** Runs of handlers (of a model: of `next`) that it took. */
  readonly handlerRuns: number;
  readonly milliseconds: number;
  /** Guards that the handlers met, by name, and `save` if something was saved: what can be knocked out. */
  readonly guards: readonly string[];
  /** What was explored, in words. */
  readonly subject: string;
  /** What to set to see more, where a limit ended it that was not asked for; and which guards it never came to. */
  readonly advice?: string;
  /** Why a verdict may mean less than it seems to, and what to write: no property, nothing happens, and the like. */
  readonly remarks: readonly string[];
  /** The counterexample's steps in words, or what happens instead of a `sometimes`, or why there is no run to show. */
  readonly replay: string;
  toString(): string;
}

/** An exploration without what follows from the rest. */
export type Found = Omit<Exploration, "holds" | "complete" | "replay" | "counterexample">;

const marks = { held: "✓", violated: "✗", unknown: "?" } as const;

/** What `console.log` and a notebook's cell print is the text. */
export abstract class Printed {
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}

function shownRun({ counterexample, verdicts }: Partial<Exploration>): Counterexample | undefined {
  return counterexample ?? verdicts?.find(({ instead }) => instead)?.instead;
}

class PrintedExploration extends Printed {
  get violation(): Exploration["violation"] {
    const run = shownRun(this as Partial<Exploration>);
    return run && { property: run.property, what: run.sentence };
  }

  get replay(): string {
    const { holds } = this as Partial<Exploration>;
    const run = shownRun(this as Partial<Exploration>);
    if (run) return run.toString();
    return holds === true ? "There is nothing to replay: all properties hold." : "There is no run to replay.";
  }

  override toString(this: Exploration): string {
    const lines = [this.subject, ...this.verdicts.map(verdictLine)];
    if (this.verdicts.length === 0) lines.push(`  ${howFar(this)}`);
    if (this.failure) lines.push(`✗ ${this.failure.error.message}`);
    const run = shownRun(this);
    // Without a heading, the run would seem to belong to the verdict above it.
    if (run && !this.failure && run.property !== this.verdicts.at(-1)!.property)
      lines.push(`Why "${run.property}" fails:`);
    if (run) lines.push(run.toString());
    if (this.advice !== undefined) lines.push(this.advice);
    lines.push(...this.remarks.map(remarkLine));
    const counts = [
      `${counted(this.distinct, "distinct state")} of ${grouped(this.generated)} generated`,
      `depth ${this.depth}`,
      counted(this.handlerRuns, "handler run"),
      `took ${grouped(Math.round(this.milliseconds))} ms`,
    ];
    if (this.leftOut > 0) counts.push(`${counted(this.leftOut, "state")} excluded by \`within\``);
    return [...lines, counts.join(", ")].join("\n");
  }
}

export function explorationOf(found: Found): Exploration {
  const complete = found.stoppedBy === undefined && found.failure === undefined;
  const holds = complete && found.verdicts.every((verdict) => verdict.outcome === "held");
  const violated = found.verdicts.find((verdict) => verdict.outcome === "violated" && verdict.run);
  const counterexample = found.failure?.run ?? violated?.run;
  return Object.assign(new PrintedExploration(), { holds, complete }, found, counterexample ? { counterexample } : {});
}

/** What a run shows. */
export interface Conclusion {
  readonly property: string;
  readonly sentence: string;
  /** `violation` marks the last event; `fail` adds the event of a handler that threw; `shown` adds nothing. */
  readonly kind: "violation" | "fail" | "shown";
  readonly error?: HandlerError;
  /** What is never reached. It is judged at the end of the way on, where it may say what is missing. */
  readonly goal?: CheckedProperty;
}

/** What follows a run's conclusion. */
export interface Sequel {
  readonly lines: readonly string[];
  readonly end: WayOn["end"];
  /** Why the nodes get no further. */
  readonly reasons: readonly string[];
}

const lastWords: { readonly [end in WayOn["end"]]: string } = {
  over: "After this, nothing can change.",
  "only faults": "After this, only another fault can change anything.",
  again: "After this, the same steps can repeat for ever.",
  more: "More can happen after this, but none of it leads there.",
};

/** A counterexample that prints itself. */
export class PrintedRun extends Printed implements Counterexample {
  readonly trace: Traced["trace"];
  readonly protocols: Traced["protocols"];
  readonly watched: readonly Property[];
  readonly isOrdered: boolean;
  readonly property: string;
  readonly sentence: string;
  readonly linesAfter: readonly string[];
  readonly reasons: readonly string[];
  private readonly end: WayOn["end"] | undefined;
  private readonly mark: string;

  /** The run's last state must be the current row. */
  constructor(
    traced: Traced,
    conclusion: Conclusion,
    readonly lines: readonly string[],
    readonly steps: number,
    sequel: Sequel | undefined,
    /** What the nodes send when they first start, which is no step. */
    private readonly opening: readonly string[] = [],
  ) {
    super();
    const missing = conclusion.goal?.judge() ?? true;
    this.linesAfter = sequel?.lines ?? [];
    this.reasons = [
      ...(sequel?.reasons ?? []),
      ...(missing === true || missing === "" ? [] : [`Still missing: ${missing}`]),
    ];
    this.end = sequel?.end;
    this.mark = conclusion.kind === "shown" ? "✓" : "✗";
    this.trace = traced.trace;
    this.protocols = traced.protocols;
    this.watched = traced.watched ?? [];
    this.isOrdered = traced.isOrdered ?? false;
    this.property = conclusion.property;
    this.sentence = conclusion.sentence;
  }

  override toString(): string {
    const { lines, linesAfter, end, mark } = this;
    const width = String(lines.length + linesAfter.length).length;
    const margin = "".padStart(width + 4);
    const numbered = [...lines, ...linesAfter].map((line, place) => `  ${String(place + 1).padStart(width)}. ${line}`);
    return [
      ...this.opening.map((line) => `${margin}${line}`),
      ...numbered.slice(0, lines.length),
      `${margin}${mark} ${this.sentence}`,
      ...(linesAfter.length > 0 ? [`${margin}What can still happen, for example:`] : []),
      ...numbered.slice(lines.length),
      ...(end === undefined ? [] : [`${margin}${lastWords[end]}`]),
      ...this.reasons.map((reason) => `${margin}- ${reason}`),
    ].join("\n");
  }
}

/** The events of a run, with the one that marks what went wrong in its place. */
export function withConclusion(
  events: readonly TraceEvent[],
  conclusion: Conclusion,
  at: number,
  node: string | undefined,
): readonly TraceEvent[] {
  if (conclusion.kind === "shown") return events;
  const place = events.findLastIndex((event) => event.at <= at) + 1;
  const mark: TraceEvent = {
    kind: conclusion.kind,
    at,
    what: conclusion.sentence,
    ...(node === undefined ? {} : { node }),
  };
  return events.toSpliced(place, 0, mark);
}

function verdictLine({ property, outcome, text }: Verdict): string {
  return `${marks[outcome]} ${property}: ${text}`;
}

/** How far an exploration went, in words. */
export function howFar(found: Pick<Found, "distinct" | "depth" | "stoppedBy">): string {
  const states = counted(found.distinct, "state");
  if (found.stoppedBy === undefined) return `checked all ${states}`;
  return `checked ${states} up to depth ${found.depth}, then ${stopText[found.stoppedBy]}`;
}

export const stopText: { readonly [stop in Stop]: string } = {
  violation: "stopped at the first violation",
  states: "stopped at the limit on states",
  depth: "stopped at the limit on depth",
  time: "stopped at the limit on time",
  memory: "ran out of memory",
  interrupt: "was interrupted",
};
