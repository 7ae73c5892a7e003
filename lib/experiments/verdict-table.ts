/** `verdictTable`: a result of any checker as one small drawing, with its bounds and the run behind each failure. */
import type { Drawing } from "../draw/drawing";
import type { SpaceTimeOptions } from "../draw/space/options";
import { annotatedTable } from "../draw/table";
import { TableVerdict, verdict } from "../draw/verdict";
import { count, formatCompactData } from "../draw/words";
import { sameData } from "../model/data";
import { OptionError } from "../options/errors";
import { remarkLine } from "../options/remarks";
import { option, readOptions, unchecked } from "../options/table";
import type { TableFor } from "../options/table";
import type { Data } from "../protocol";
import type { SeedsReport } from "../seeds/report";
import type { Traced } from "../trace/replay";
import type {
  ContractReport,
  DeclaredCheck,
  Exploration,
  KnockOutReport,
  RemovedPart,
  Verdict,
} from "../verify/explore";
import { describeCoverage, PrintedRun } from "../verify/explore/exploration";
import { counted } from "../verify/explore/limits";
import type { Crashes } from "./crash-everywhere";
import type { Endings } from "./endings";
import { namedValues } from "./measure";

/** The options of `verdictTable`. */
export interface VerdictTableOptions<Value extends Data = Data> {
  /** What was checked, above the table. */
  readonly caption?: string;
  /** The claim in words, for `crashEverywhere` and `checkSeeds`, whose results do not name it. */
  readonly claim?: string;
  /** For `endings`: the right results, or a test for them. Without it, no ending is marked right or wrong. */
  readonly expected?: readonly Value[] | ((value: Value) => boolean);
  /** The options for drawing a run, as for `spaceTime`. */
  readonly drawn?: SpaceTimeOptions;
}

const verdictTableOptions = {
  caption: option.any<string>().optional(),
  claim: option.any<string>().optional(),
  expected: option
    .that((value) => Array.isArray(value) || typeof value === "function", "a list of the right results, or a function")
    .optional(),
  drawn: unchecked,
} satisfies TableFor<VerdictTableOptions>;

type CheckerResult<Value extends Data> =
  | Exploration
  | Readonly<Record<string, Exploration>>
  | DeclaredCheck
  | readonly RemovedPart[]
  | ContractReport
  | KnockOutReport
  | SeedsReport
  | Endings<Value>
  | Pick<Crashes<Value, {}>, "runs" | "bounds" | "remarks">;

/** One row. `holds` is undefined if the checker could not decide. */
interface Finding {
  readonly subject: string;
  readonly holds: boolean | undefined;
  readonly text: string;
  readonly run?: Traced | undefined;
  /** Whether the row only reports, and so gets no ✓ or ✗. */
  readonly isNeutral?: boolean;
}

interface Findings {
  /** The header of the first column. */
  readonly head: string;
  readonly rows: readonly Finding[];
  readonly notes: readonly string[];
  readonly fold?: string;
}

/**
 * Draws what holds and what breaks, and within which bounds. It takes a result of `explore`, `checkContract` (or its
 * `parts`, as a folded table), `knockOut`, `endings`, `crashEverywhere` or `checkSeeds`. To compare variants, give it
 * an object with a result of `explore` under each variant's name. In the course's page, a click on a failure plays its
 * run.
 * @throws OptionError for any other value, or an option that is not allowed
 * @example
 * const ring = explore({ protocol: changRoberts({ members: 3 }) });
 * verdictTable(ring).toString().includes("✓ holds in all"); // → true
 */
export function verdictTable<Value extends Data = Data, Expected extends Data = Value>(
  result: CheckerResult<Value>,
  options: VerdictTableOptions<Expected> = {},
): Drawing {
  readOptions(verdictTableOptions, options);
  const { caption, drawn = {} } = options;
  const { head, rows, notes, fold } = findingsOf(
    result as CheckerResult<Data>,
    options as unknown as VerdictTableOptions,
  );
  const cellOf = ({ holds, text, run, isNeutral }: Finding): TableVerdict =>
    holds === undefined
      ? new UnmarkedVerdict(false, { text: isNeutral ? text : `? ${text}`, run, drawn })
      : verdict(holds, { text, run, drawn });
  const failures = rows.filter(({ holds, run }) => holds === false && run instanceof PrintedRun);
  return annotatedTable(
    rows.map((row) => ({ subject: row.subject, result: cellOf(row) })),
    { columns: [{ name: "subject", title: head }, "result"], ...(caption === undefined ? {} : { caption }) },
    { notes, fold, steps: failures.map(({ subject, run }) => ({ subject, text: (run as PrintedRun).toString() })) },
  );
}

/** A cell that can play a run, but is neither green nor red. */
class UnmarkedVerdict extends TableVerdict {
  override toString(): string {
    return this.options.text ?? "";
  }
}

function isComparison(result: object): result is Readonly<Record<string, Exploration>> {
  const searches: readonly unknown[] = Array.isArray(result) ? [] : Object.values(result);
  return searches.length > 0 && searches.every((search) => "verdicts" in Object(search));
}

function findingsOf(result: CheckerResult<Data>, options: VerdictTableOptions): Findings {
  if (typeof result === "object" && result !== null) {
    if (isComparison(result)) return ofComparison(result);
    if (Array.isArray(result) && result.every((part) => part?.exploration)) return ofParts(result);
    if ("verdicts" in result) return ofExploration(result);
    if ("switchedOff" in result) return ofCard(result);
    if ("own" in result) return ofExploration(result.own);
    if ("intact" in result) return ofKnockOut(result);
    if ("failing" in result) return ofSeeds(result, options);
    if ("runTo" in result) return ofEndings(result, options);
    if ("runs" in result) return ofCrashes(result, options);
  }
  const checkers = "explore, checkContract, knockOut, endings, crashEverywhere or checkSeeds";
  throw new OptionError("result", result, `a result of ${checkers}`);
}

/** The part of a failure's sentence that follows the property's name, with its colon. */
const detailOf = (property: string, sentence: string): string =>
  sentence.startsWith(`${property}: `) ? sentence.slice(property.length) : "";

function findingOf({ property: subject, kind, outcome, text, run, instead }: Verdict): Finding {
  if (outcome === "held") return { subject, holds: true, text: text.replace(/ within the bounds$/, "") };
  if (outcome === "unknown")
    return { subject, holds: undefined, text: text.replace(/^unknown: |[:;] checked .*/g, "") };
  if (!run) return { subject, holds: false, text: text.replace(/: checked .*/, ""), run: instead };
  const after = run.steps === 0 ? "from the start" : `after ${counted(run.steps, "step")}`;
  const what = kind === "always" ? `breaks ${after}${detailOf(subject, run.sentence)}` : `out of reach ${after}`;
  return { subject, holds: false, text: what, run };
}

/** A search stops at its first failure, so the properties that it had not decided by then get no row. */
function rowsOf({ verdicts, failure, violation }: Exploration): readonly Finding[] {
  const decided = failure || violation ? verdicts.filter(({ outcome }) => outcome !== "unknown") : verdicts;
  const failed = failure && {
    subject: "no handler fails",
    holds: false,
    text: failure.error.message,
    run: failure.run,
  };
  return [...(failed ? [failed] : []), ...decided.map(findingOf)];
}

function notesOn(exploration: Exploration): readonly string[] {
  const { bounds, stoppedBy, remarks, advice } = exploration;
  const isCutShort = stoppedBy !== undefined && stoppedBy !== "violation";
  return [
    ...(bounds === undefined ? [] : [bounds]),
    ...(isCutShort ? [`The search ${describeCoverage(exploration)}.`] : []),
    ...(advice === undefined ? [] : [advice]),
    ...remarks.map(remarkLine),
  ];
}

const ofExploration = (exploration: Exploration): Findings => ({
  head: "claim",
  rows: rowsOf(exploration),
  notes: notesOn(exploration),
});

/** A failure with the name of its property. A brief one has only the property's own sentence, if it gave one. */
function failureText({ subject, text }: Finding, isBrief: boolean): string {
  const [, steps, detail] = /^breaks after (.*?): (.*)/.exec(text) ?? [];
  if (isBrief && detail !== undefined) return `${detail} (${steps!})`;
  return text.startsWith("breaks ") ? `breaks “${subject}”${text.slice("breaks".length)}` : `“${subject}”: ${text}`;
}

/** A whole search in one row: its first failure, or how far it got without one. */
function summarise(subject: string, exploration: Exploration, isBrief = false): Finding {
  const failed = rowsOf(exploration).find(({ holds }) => holds === false);
  if (failed) return { ...failed, subject, text: failureText(failed, isBrief) };
  const states = counted(exploration.distinct, "state");
  if (exploration.holds) return { subject, holds: true, text: `nothing breaks in all ${states}` };
  return { subject, holds: undefined, text: `undecided after ${states}` };
}

function ofParts(parts: readonly RemovedPart[]): Findings {
  const withBounds = parts.filter(({ hasOwnBounds }) => hasOwnBounds);
  const markOf = (part: RemovedPart): string => (part.hasOwnBounds ? ` (${withBounds.indexOf(part) + 1})` : "");
  return {
    head: "without",
    rows: parts.map((part) => summarise(`${part.name}${markOf(part)}`, part.exploration, true)),
    notes: withBounds.map(
      (part) => `${markOf(part).trim()} ${part.exploration.bounds!.replace(/ Switched off: .*/, "")}`,
    ),
    fold: "What each part is for",
  };
}

/** A row for each variant. Bounds that all variants share are stated once. */
function ofComparison(searches: Readonly<Record<string, Exploration>>): Findings {
  const variants = Object.entries(searches).map(([name, search]) => ({ name, search, notes: notesOn(search) }));
  const shared = variants[0]!.notes.filter((note) => variants.every(({ notes }) => notes.includes(note)));
  const own = variants.flatMap(({ name, notes }) =>
    notes.filter((note) => !shared.includes(note)).map((note) => `${name}: ${note}`),
  );
  return {
    head: "with",
    rows: variants.map(({ name, search }) => summarise(name, search, true)),
    notes: [...shared, ...own],
  };
}

const ofCard = ({ own, switchedOff }: ContractReport): Findings => ({
  head: "conditions",
  rows: [
    summarise("as the card assumes", own),
    ...switchedOff.map(({ text, exploration }) => summarise(text, exploration)),
  ],
  notes: notesOn(own),
});

const ofKnockOut = ({ intact, without }: KnockOutReport): Findings => ({
  head: "without",
  rows: [summarise("nothing", intact), ...without.map(({ guard, exploration }) => summarise(guard, exploration))],
  notes: notesOn(intact),
});

function ofSeeds(report: SeedsReport, { claim }: VerdictTableOptions): Findings {
  const { total, failing, smallest, fewestFaults, neverHeld, notJudged, remarks } = report;
  const runs = counted(total, "random run");
  const broken = [...new Set(failing.map(({ property }) => property))].map((property): Finding => {
    const failures = failing.filter((failure) => failure.property === property);
    const { seed, sentence } = failures[0]!;
    const isCheck = property === "check";
    const detail = isCheck ? `: ${sentence}` : detailOf(property, sentence);
    return {
      subject: isCheck ? (claim ?? "the check") : property,
      holds: false,
      text: `breaks in ${failures.length} of ${runs}, first with seed ${seed}${detail}`,
      run: isCheck ? fewestFaults : smallest?.property === property ? smallest : undefined,
    };
  });
  const undecided = (text: string) => (subject: string) => ({ subject, holds: undefined, text });
  return {
    head: "claim",
    rows: [
      ...(broken.length > 0 ? broken : [{ subject: claim ?? "no run fails", holds: true, text: `holds in ${runs}` }]),
      ...neverHeld.map(undecided("not reached in these runs")),
      ...notJudged.map(undecided("random runs cannot judge this")),
    ],
    notes: [`Bounds: ${runs}. Other seeds give other runs.`, ...remarks.map(remarkLine)],
  };
}

function valueText(value: Data): string {
  if (value === null) return "none: a node stays down";
  const fields = Object.entries(namedValues(value));
  if (fields[0]?.[1] === value) return formatCompactData(value, 120);
  return fields.map(([name, field]) => `${name}: ${formatCompactData(field, 120)}`).join("; ");
}

function ofEndings(endings: Endings, { expected }: VerdictTableOptions): Findings {
  const rows = endings.values.map((value): Finding => {
    const row = { subject: valueText(value), run: endings.runTo(value) };
    if (expected === undefined) return { ...row, holds: undefined, text: "can happen", isNeutral: true };
    // As in a property, a sentence says what is wrong. Null stands for a result that could not be read.
    const answer: unknown =
      typeof expected === "function" ? value !== null && expected(value) : expected.some((one) => sameData(one, value));
    const holds = typeof answer !== "string" && Boolean(answer);
    return { ...row, holds, text: holds ? "right" : "wrong" };
  });
  const never = { subject: "no final result", holds: undefined, text: "the result changes for ever" };
  return {
    head: "every run ends with",
    rows: rows.length > 0 ? rows : [never],
    notes: [endings.bounds, ...endings.remarks.map(remarkLine)],
  };
}

function ofCrashes(
  { runs, bounds, remarks }: Pick<Crashes<Data, {}>, "runs" | "bounds" | "remarks">,
  options: VerdictTableOptions,
): Findings {
  const subject = options.claim ?? "the result is right";
  const wrong = runs.filter(({ isRight }) => !isRight);
  const rows = [...new Set(wrong.map(({ after }) => after))].map((call): Finding => {
    const { value, run } = wrong.find(({ after }) => after === call)!;
    return { subject, holds: false, text: `breaks with a crash after ${call}, and ends with ${valueText(value)}`, run };
  });
  const held = { subject, holds: true, text: `holds at ${count(runs.length, "crash point")}` };
  return { head: "claim", rows: rows.length > 0 ? rows : [held], notes: [bounds, ...remarks.map(remarkLine)] };
}
