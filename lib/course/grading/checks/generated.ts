/**
 * Property-based testing: compares an answer with a reference on many generated inputs, and shrinks a failing input.
 *
 * As in Python's Hypothesis, shrinking removes and lowers the random numbers that the generator consumed, instead of
 * editing the input. So every shrunk input is one that the generator can really produce.
 */
import { markedWrong } from "../feedback/case-lines";
import type { Data } from "../../../base/data/data";
import { sameData } from "../../../base/data/data";
import type { Random } from "../../../sim";
import { createRandom, randomOf } from "../../../sim/random";
import { AnswerError } from "../realm/answer";
import type { Answer, Argument } from "../realm/answer";
import { callLog } from "../feedback/call-log";
import type { Call } from "../feedback/call-log";
import { numberedSteps } from "../feedback/call-text";
import type { CheckOptions } from "./kinds";
import { comparisonText } from "../feedback/comparison-text";
import { dataText, differenceOf, firstDifferent, isRecord } from "../feedback/difference";
import { isTypeError, malformedResultText, checkErrorFeedback, Wrong } from "../exercise";
import type { Check } from "../exercise";
import { kindsOfNames } from "./inputs";

/** Options of `generated`. */
export interface GeneratedOptions<Args extends readonly Argument[]> extends CheckOptions {
  /** How many inputs. Default 1000. */
  readonly count?: number;
  /** Generates one input. For good shrinking, small random numbers and first list items should give simple inputs. */
  readonly input: (random: Random) => Args;
  /** The reference implementation: returns the right result, and must not mutate the input. */
  readonly expected: (...args: Args) => Data;
  /** By how much a number may differ from the right one. Default: 0. */
  readonly tolerance?: number;
  /** Calls the answer. Default: calls the first of the exercise's `exports` with the input. */
  readonly call?: (answer: Answer, args: Args) => Data;
  /** The input in words, for the message. Default: the call as it would be written. */
  readonly describe?: (args: Args) => string;
  /**
   * For an input whose first argument is a list of steps, any of which may be omitted: formats each step and the state
   * after it as a line. A failing input is then shrunk to the necessary steps, and these lines replace the calls.
   */
  readonly steps?: (answer: Answer, args: Args) => readonly string[];
}

/** Compares the answer with a reference on generated inputs. */
export function generated<Args extends readonly Argument[]>(options: GeneratedOptions<Args>): Check {
  const { count = 1000, input, expected, tolerance = 0, call, describe, steps, ...check } = options;
  return {
    ...check,
    kind: "example",
    run(answer, { seedOffset, exports, isBrief = false }) {
      const [name = ""] = exports;
      const callAnswer = call ?? ((_: Answer, args: Args) => answer.call(name, ...args));
      const describeInput =
        describe ?? ((args: Args) => `${name}(${args.map((argument) => argumentText(argument)).join(", ")})`);
      const random = createRandom(seedOffset + 1, check.name);
      const log = callLog();
      const judgeInput = ({ randoms, picks, args }: Input<Args>): FailingInput<Args> | undefined => {
        const reference = runCheckCode(check.name, () => expected(...args));
        log?.restart();
        const actual = tryCall(() => callAnswer(answer, args));
        if (!("fault" in actual) && isNear(actual.value, reference, tolerance)) return undefined;
        return { randoms, picks, args, reference, actual, calls: log?.calls ?? [], size: sizeOf(args) };
      };
      const judge = (next: () => number): FailingInput<Args> | undefined => {
        const randoms: number[] = [];
        const picks: RecordedPick[] = [];
        const args = runCheckCode(check.name, () => input(recordingRandom(next, randoms, picks)));
        return judgeInput({ randoms, picks, args });
      };
      let best: FailingInput<Args> | undefined;
      let wrongCount = 0;
      for (let trial = 0; trial < count; trial++) {
        const failing = judge(() => random.next());
        if (failing === undefined) continue;
        // `isBrief`: only pass or fail is needed, so nothing is shrunk.
        if (isBrief) return { passed: false, message: `${describeInput(failing.args)}: wrong` };
        best = smallerInput(best ?? failing, failing);
        wrongCount += 1;
      }
      if (best === undefined) {
        return { passed: true, message: "as expected", coverage: `${count} of ${count} generated inputs` };
      }
      const coverage = `wrong for ${wrongCount} of ${count} generated inputs`;
      const shrunk = shrinkInput(best, judge);
      const { args, reference, actual, calls } = steps === undefined ? shrunk : shrinkSteps(shrunk, judgeInput);
      const failure = { passed: false, coverage, ...(needsOddNames(shrunk, judge) ? { note: oddNamesNote } : {}) };
      log?.restart(calls);
      if ("fault" in actual) {
        const texts = { expected: dataText(reference), happened: actual.fault };
        const message = `${describeInput(args)}: ${comparisonText(texts)}`;
        return { ...failure, message, ...texts };
      }
      const isSame = (one: Data, other: Data): boolean => isNear(one, other, tolerance);
      const { step, ...compared } = wrongPart(reference, actual.value, isSame, calls.length > 1);
      if (log !== undefined) log.compared = compared.logEntry;
      // `step` and `place` are texts that say which result is wrong, and where in it.
      const { place, ...texts } = differenceOf(compared.expected, compared.happened);
      const message = `${describeInput(args)}${steps ? "" : step}${place}: ${comparisonText(texts)}`;
      const lines = steps && numberedSteps(steps(answer, args));
      const markedCalls = lines && { calls: [...lines.slice(0, -1), markedWrong(lines.at(-1)!, "wrong")] };
      return { ...failure, message, ...texts, ...markedCalls };
    },
  };
}

const oddNamesNote = "The names matter here: with A, B, C and so on in their place, your code gets this case right.";

/** Whether the input has unusual names, and passes once they are replaced by A, B, C and so on. */
function needsOddNames<Args>(
  { randoms, picks }: FailingInput<Args>,
  judge: (next: () => number) => FailingInput<Args> | undefined,
): boolean {
  const oddPick = picks.find(({ list, item }) => list === kindsOfNames && item === "odd");
  return oddPick !== undefined && judge(replayRandoms(randoms.with(oddPick.at, 0))) === undefined;
}

/** A random source that replays these numbers, then returns zeros. */
function replayRandoms(randoms: readonly number[]): () => number {
  let index = 0;
  return () => randoms[index++] ?? 0;
}

/** An item that was picked from a list, with the index of its random number. */
type RecordedPick = { readonly at: number; readonly list: readonly unknown[]; readonly item: unknown };

/** A random generator that records its numbers and picks. */
function recordingRandom(next: () => number, randoms: number[], picks: RecordedPick[]): Random {
  const random = randomOf(() => randoms[randoms.push(next()) - 1]!);
  const pick = <Item>(list: readonly Item[]): Item => {
    const item = random.pick(list);
    picks.push({ at: randoms.length - 1, list, item });
    return item;
  };
  return Object.assign(Object.create(random) as Random, { pick });
}

/** An input's size, for shrinking. Strings count the same, except distracting ones such as "" and "constructor". */
function sizeOf(args: unknown): number {
  const placeholderOf = (text: string): string => (text in Object.prototype || text === "" ? "odd" : "");
  return JSON.stringify(args, (_field, value: unknown) => (typeof value === "string" ? placeholderOf(value) : value))
    .length;
}

/**
 * Narrows a result to its wrong part, so that feedback is short: the first wrong item of a list with one result per
 * step, or the differing fields of a record. `logEntry` is the comparison to store in the call log.
 * @param hasSeveralCalls whether the answer was called several times
 */
function wrongPart(
  expected: Data,
  happened: Data,
  isSame: (one: Data, other: Data) => boolean,
  hasSeveralCalls: boolean,
) {
  if (hasSeveralCalls && Array.isArray(expected) && Array.isArray(happened) && expected.length === happened.length) {
    const index = firstDifferent<Data>(happened, expected, isSame);
    const step = expected.length === 1 ? "" : `; result ${index + 1} of ${expected.length}`;
    const logEntry = {
      expected: (happened as Data[]).with(index, expected[index] as Data),
      happened,
      isStepwise: true,
    };
    return { step, expected: expected[index] as Data, happened: happened[index] as Data, logEntry };
  }
  const [expectedPart = expected, actualPart = happened] = differingFields(expected, happened, isSame);
  const [field] =
    isRecord(expectedPart) && isRecord(actualPart)
      ? Object.keys(expectedPart).filter((name) => Object.hasOwn(actualPart, name))
      : [];
  const part = (whole: Data): Data =>
    hasSeveralCalls && field !== undefined && isRecord(whole) ? whole[field]! : whole;
  return {
    step: "",
    expected: expectedPart,
    happened: actualPart,
    logEntry: { expected: part(expected), happened: part(happened) },
  };
}

type Input<Args> = {
  /** The random numbers from which the input was made. */
  readonly randoms: readonly number[];
  /** The items that the generator picked from lists. */
  readonly picks: readonly RecordedPick[];
  readonly args: Args;
};

type FailingInput<Args> = Input<Args> & {
  /** The calls that the check made to the answer for this input. */
  readonly calls: readonly Call[];
  /** The reference implementation's result. */
  readonly reference: Data;
  readonly actual: CallResult;
  /** The input's size according to `sizeOf`. Shrinking minimises it. */
  readonly size: number;
};

/** The answer's return value or, as `fault`, a description of its error. */
type CallResult = { readonly value: Data } | { readonly fault: string };

function differingFields(reference: Data, actual: Data, isSame: (one: Data, other: Data) => boolean): readonly Data[] {
  if (!isRecord(reference) || !isRecord(actual)) return [reference, actual];
  const isRight = (name: string): boolean =>
    Object.hasOwn(reference, name) && Object.hasOwn(actual, name) && isSame(actual[name]!, reference[name]!);
  return [reference, actual].map((record) =>
    Object.fromEntries(Object.entries(record).filter(([name]) => !isRight(name))),
  );
}

/** Runs the check's own code, so that a TypeError in it is not blamed on the answer. */
function runCheckCode<Result>(check: string, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (isTypeError(error)) throw new Wrong(checkErrorFeedback(check, error));
    throw error;
  }
}

/** Returns an exception or malformed result as this input's failure. Rethrows others, such as a missing export. */
function tryCall(callAnswer: () => Data): CallResult {
  try {
    return { value: callAnswer() };
  } catch (error) {
    if (error instanceof AnswerError && (error.fault === "threw" || error.fault === "not plain data")) {
      return { fault: `an error: ${error.message}` };
    }
    if (isTypeError(error)) return { fault: malformedResultText };
    throw error;
  }
}

/** Deep equality in which numbers may differ by up to `tolerance`. */
function isNear(actual: Data, reference: Data, tolerance: number): boolean {
  if (typeof actual === "number" && typeof reference === "number") return Math.abs(actual - reference) <= tolerance;
  if (tolerance === 0 || typeof actual !== "object" || typeof reference !== "object" || !actual || !reference) {
    return sameData(actual, reference);
  }
  const fields = Object.entries(reference as { readonly [field: string]: Data });
  if (Array.isArray(actual) !== Array.isArray(reference) || Object.keys(actual).length !== fields.length) return false;
  const other = actual as { readonly [field: string]: Data };
  return fields.every(([field, value]) => Object.hasOwn(other, field) && isNear(other[field]!, value, tolerance));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function smallerInput<Args>(one: FailingInput<Args>, other: FailingInput<Args>): FailingInput<Args> {
  if (one.size !== other.size) return one.size < other.size ? one : other;
  return sum(other.randoms) < sum(one.randoms) ? other : one;
}

/** The maximum number of shrinking attempts. */
const maxShrinkAttempts = 2000;

/**
 * Shrinks a failing input: removes some of the random numbers, or makes them smaller, for as long as the answer is
 * wrong in the same way.
 */
function shrinkInput<Args>(
  first: FailingInput<Args>,
  judge: (next: () => number) => FailingInput<Args> | undefined,
): FailingInput<Args> {
  let best = first;
  let attempts = 0;
  const tryCandidate = (randoms: readonly number[]): boolean => {
    if (attempts++ >= maxShrinkAttempts) return false;
    const candidate = judge(replayRandoms(randoms));
    if (candidate === undefined || "fault" in candidate.actual !== "fault" in first.actual) return false;
    if (smallerInput(best, candidate) === best) return false;
    best = candidate;
    return true;
  };
  for (let before: FailingInput<Args> | undefined; before !== best;) {
    before = best;
    for (const length of [8, 4, 2, 1]) {
      for (let from = best.randoms.length - length; from >= 0; from--)
        tryCandidate(best.randoms.toSpliced(from, length));
    }
    for (const name of new Set(best.picks.map(({ item }) => item))) renameCandidates(best, name).some(tryCandidate);
    for (let index = 0; index < best.randoms.length; index++) {
      if (best.randoms[index] === 0 || tryCandidate(best.randoms.with(index, 0))) continue;
      // Binary search for the smallest number with which the answer is still wrong.
      let low = 0;
      let high = best.randoms[index] ?? 0;
      for (let round = 0; round < 8; round++) {
        const middle = (low + high) / 2;
        if (index < best.randoms.length && tryCandidate(best.randoms.with(index, middle))) high = middle;
        else low = middle;
      }
    }
  }
  return best;
}

/** Removes steps one at a time, starting with the last, until every remaining step is needed for the failure. */
function shrinkSteps<Args extends readonly Argument[]>(
  first: FailingInput<Args>,
  judge: (input: Input<Args>) => FailingInput<Args> | undefined,
): FailingInput<Args> {
  let best = first;
  const stepsOf = ({ args }: FailingInput<Args>) => args[0] as readonly Argument[];
  for (let before: FailingInput<Args> | undefined; before !== best;) {
    before = best;
    for (let index = stepsOf(best).length - 1; index >= 0 && stepsOf(best).length > 1; index--) {
      const candidate = judge({
        ...best,
        args: best.args.with(0, stepsOf(best).toSpliced(index, 1)) as unknown as Args,
      });
      if (candidate !== undefined && "fault" in candidate.actual === "fault" in first.actual) best = candidate;
    }
  }
  return best;
}

/** Shrinking candidates: sequences of random numbers that replace every pick of `name` by an earlier list item. */
function renameCandidates({ randoms, picks }: FailingInput<unknown>, name: unknown): readonly (readonly number[])[] {
  const namePicks = picks.filter(({ item }) => item === name);
  const list = typeof name === "string" ? (namePicks[0]?.list ?? []) : [];
  return [...new Set(list.slice(0, list.indexOf(name)))].map((simplerName) => {
    const changed = [...randoms];
    for (const { at, list: from } of namePicks) {
      // The 0.01 keeps rounding from picking the item before `simplerName`.
      if (from.includes(simplerName)) changed[at] = (from.indexOf(simplerName) + 0.01) / from.length;
    }
    return changed;
  });
}

/** Formats an argument as source code. */
function argumentText(argument: Argument): string {
  return argument === undefined ? "undefined" : dataText(argument as Data);
}
