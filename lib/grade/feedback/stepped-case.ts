/** A failing case with the lines of the answer that ran in each step, as plain data. */
import type { CodeFile, FieldChange, Hit, StepLines } from "../../lines/model";
import { truncate } from "../../text/truncate";

/** A call of the answer, or an event of a run. */
export interface CaseStep extends StepLines {
  /** The call with its result, or the event in a few words. */
  readonly title: string;
  /** The inputs that the title does not show: `state = { … }`. */
  readonly given: readonly string[];
  /** In a whole system: each field of the node's state before the step, as in `term = 3`. */
  readonly state?: readonly string[];
  /** In a whole system: the variables that hold this state, as in `onMessage: state`. */
  readonly stateNames?: readonly string[];
  /** What was sent, saved or thrown. */
  readonly effects: readonly string[];
  /** Set only on the failing step: the expected result, or an empty string. */
  readonly wrong?: string;
}

const kinds = ["run", "calls", "retold", "sample"] as const;

/** The steps of a case, as the judge reports them. */
export interface CaseSteps {
  /**
   * `retold`: the same calls that the check's result lists as text. `sample`: a few of many calls that were judged
   * together, which need not go wrong by themselves.
   */
  readonly kind: (typeof kinds)[number];
  readonly steps: readonly CaseStep[];
  /** The step that most probably holds the mistake: an index into `steps`. */
  readonly opening: number;
  /** Whether the case has more steps than these. */
  readonly isPart: boolean;
}

/** A case that a learner can step through. */
export interface SteppedCase extends CaseSteps {
  /** The answer as it was checked. */
  readonly file: CodeFile;
}

export const stepsMost = 200;
export const hitsMost = 1000;
const linesMost = 16;
const localsMost = 60;
const lettersMost = 1000;

type Unknown<Shape> = { readonly [field in keyof Shape]?: unknown };

const listOf = (value: unknown, most: number): readonly unknown[] => (Array.isArray(value) ? value.slice(0, most) : []);

function textOf(value: unknown): string {
  if (typeof value !== "string") return "";
  return truncate(value, lettersMost);
}

const isIndex = (value: unknown, length: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) < length;

/**
 * Validates a case that the judge reported: truncates it, and drops sites that the file does not have. An answer counts
 * its own lines, and in a browser it shares a worker with its judge, so the input is untrusted.
 */
export function steppedCase(told: unknown, file: CodeFile): SteppedCase | undefined {
  const { kind: said, steps: all, opening, isPart } = (told ?? {}) as Unknown<CaseSteps>;
  const steps = listOf(all, stepsMost).map((step) => boundedStep(step ?? {}, file.sites.length));
  const kind = kinds.find((one) => one === said);
  if (kind === undefined) return undefined;
  if (!isIndex(opening, steps.length) || steps.every(({ hits }) => hits.length === 0)) return undefined;
  return { kind, file, steps, opening, isPart: isPart === true };
}

/** Validates and truncates one step. @param sites the number of counter sites in the answer's file */
export function boundedStep(step: Unknown<CaseStep>, sites: number): CaseStep {
  const hits = listOf(step.hits, hitsMost).flatMap((hit): Hit[] => {
    const [, site, outcome] = listOf(hit, 3);
    if (!isIndex(site, sites)) return [];
    return [outcome === 0 || outcome === 1 ? [0, site, outcome] : [0, site]];
  });
  const changes = listOf(step.changes, linesMost).map((change): FieldChange => {
    const { field, before, after } = (change ?? {}) as Unknown<FieldChange>;
    return {
      field: textOf(field),
      before: before === null ? null : textOf(before),
      after: after === null ? null : textOf(after),
    };
  });
  return {
    event: isIndex(step.event, Infinity) ? step.event : 0,
    node: textOf(step.node),
    ...(step.when === undefined ? {} : { when: textOf(step.when) }),
    hits,
    changes,
    title: textOf(step.title),
    given: listOf(step.given, linesMost).map((line) => textOf(line)),
    effects: listOf(step.effects, linesMost).map((line) => textOf(line)),
    ...(step.locals === undefined ? {} : { locals: listOf(step.locals, localsMost).map((line) => textOf(line)) }),
    ...(step.state === undefined ? {} : { state: listOf(step.state, localsMost).map(textOf) }),
    ...(step.stateNames === undefined ? {} : { stateNames: listOf(step.stateNames, localsMost).map(textOf) }),
    ...(step.printed === undefined ? {} : { printed: listOf(step.printed, localsMost).map((line) => textOf(line)) }),
    ...(step.wrong === undefined ? {} : { wrong: textOf(step.wrong) }),
  };
}
