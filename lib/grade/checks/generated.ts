/**
 * A check that compares an answer with a reference on many generated inputs. Where some are answered wrongly, the
 * smallest one is explained.
 *
 * An input is made from random numbers, so a smaller input is made from fewer and smaller ones: whatever is shown has
 * come from the same generator, and can occur. (The idea is that of Hypothesis.)
 */
import type { Data } from "../../model/data";
import { sameData } from "../../model/data";
import type { Random } from "../../sim";
import { createRandom, randomOf } from "../../sim/random";
import { AnswerError } from "../realm/answer";
import type { Answer, Argument } from "../realm/answer";
import { callLog } from "../feedback/call-log";
import type { Call } from "../feedback/call-log";
import { numberedSteps } from "../feedback/call-text";
import type { CheckOptions } from "./kinds";
import { dataText, differenceOf, firstDifferent, isRecord } from "../feedback/difference";
import { isOtherForm, otherForm, ownFault, Wrong } from "../exercise";
import type { Check } from "../exercise";
import { kindsOfNames } from "./inputs";

/** Options of `generated`. */
export interface GeneratedOptions<Args extends readonly Argument[]> extends CheckOptions {
  /** How many inputs. Default 1000. */
  readonly count?: number;
  /** Makes one input. What it picks first, and the smallest numbers that it draws, should make the simplest one. */
  readonly input: (random: Random) => Args;
  /** The right result for an input, which it must not change. */
  readonly expected: (...args: Args) => Data;
  /** By how much a number may differ from the right one. Default: 0. */
  readonly tolerance?: number;
  /** Calls the answer. Default: the function that the exercise names first is called with the input. */
  readonly call?: (answer: Answer, args: Args) => Data;
  /** The input in words, for the message. Default: the call as it would be written. */
  readonly describe?: (args: Args) => string;
  /**
   * For an input that begins with a list of steps, any of which may be left out: a line for each step, with the state
   * after it. A failing input is then cut down to the steps that it needs, and these lines are shown instead of the
   * calls.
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
      const ask = call ?? ((_: Answer, args: Args) => answer.call(name, ...args));
      const told =
        describe ?? ((args: Args) => `${name}(${args.map((argument) => argumentText(argument)).join(", ")})`);
      const random = createRandom(seedOffset + 1, check.name);
      const log = callLog();
      const judgeInput = ({ drawn, picks, args }: Input<Args>): Failing<Args> | undefined => {
        const right = withoutAnswer(check.name, () => expected(...args));
        log?.restart();
        const happened = attempted(() => ask(answer, args));
        if (!("fault" in happened) && isNear(happened.value, right, tolerance)) return undefined;
        return { drawn, picks, args, right, happened, calls: log?.calls ?? [], size: sizeOf(args) };
      };
      const judge = (next: () => number): Failing<Args> | undefined => {
        const drawn: number[] = [];
        const picks: Picked[] = [];
        const args = withoutAnswer(check.name, () => input(noting(next, drawn, picks)));
        return judgeInput({ drawn, picks, args });
      };
      let first: Failing<Args> | undefined;
      let wrong = 0;
      for (let tried = 0; tried < count; tried++) {
        const failing = judge(() => random.next());
        if (failing === undefined) continue;
        if (isBrief) return { passed: false, message: `${told(failing.args)}: wrong` };
        first = smaller(first ?? failing, failing);
        wrong += 1;
      }
      if (first === undefined) {
        return { passed: true, message: "as expected", coverage: `${count} of ${count} generated inputs` };
      }
      const coverage = `wrong for ${wrong} of ${count} generated inputs`;
      const found = smallest(first, judge);
      const { args, right, happened, calls } = steps === undefined ? found : fewestSteps(found, judgeInput);
      const failure = { passed: false, coverage, ...(needsOddNames(found, judge) ? { note: oddNamesNote } : {}) };
      log?.restart(calls);
      if ("fault" in happened) {
        const texts = { expected: dataText(right), happened: happened.fault };
        const message = `${told(args)}: expected ${texts.expected}, got ${texts.happened}`;
        return { ...failure, message, ...texts };
      }
      const isSame = (one: Data, other: Data): boolean => isNear(one, other, tolerance);
      const { step, ...compared } = wrongPart(right, happened.value, isSame, calls.length > 1);
      if (log !== undefined) log.compared = compared.noted;
      const { place, ...texts } = differenceOf(compared.expected, compared.happened);
      const message = `${told(args)}${steps ? "" : step}${place}: expected ${texts.expected}, got ${texts.happened}`;
      const lines = steps && numberedSteps(steps(answer, args));
      const marked = lines && { calls: [...lines.slice(0, -1), `${lines.at(-1)}   ✗ wrong`] };
      return { ...failure, message, ...texts, ...marked };
    },
  };
}

const oddNamesNote = "The names matter here: with A, B, C and so on in their place, your code gets this case right.";

function needsOddNames<Args>(
  { drawn, picks }: Failing<Args>,
  judge: (next: () => number) => Failing<Args> | undefined,
): boolean {
  const odd = picks.find(({ list, item }) => list === kindsOfNames && item === "odd");
  return odd !== undefined && judge(inTurn(drawn.with(odd.at, 0))) === undefined;
}

/** A random source that replays these numbers, then returns zeros. */
function inTurn(drawn: readonly number[]): () => number {
  let at = 0;
  return () => drawn[at++] ?? 0;
}

/** An item that was picked from a list, with the index of its random number. */
type Picked = { readonly at: number; readonly list: readonly unknown[]; readonly item: unknown };

/** A random generator that records its numbers and picks. */
function noting(next: () => number, drawn: number[], picks: Picked[]): Random {
  const random = randomOf(() => drawn[drawn.push(next()) - 1]!);
  const pick = <Item>(list: readonly Item[]): Item => {
    const item = random.pick(list);
    picks.push({ at: drawn.length - 1, list, item });
    return item;
  };
  return Object.assign(Object.create(random) as Random, { pick });
}

/** An input's size, for shrinking. All plain names count the same; an odd one draws attention, and counts more. */
function sizeOf(args: unknown): number {
  const weighed = (text: string): string => (text in Object.prototype || text === "" ? "odd" : "");
  return JSON.stringify(args, (_field, value: unknown) => (typeof value === "string" ? weighed(value) : value)).length;
}

/**
 * The part of a result that is wrong: of a list with one result for each step, the first wrong one; of a record, the
 * fields that differ. The rest would hide it.
 * @param isSeveral whether the answer was called several times
 */
function wrongPart(expected: Data, happened: Data, isSame: (one: Data, other: Data) => boolean, isSeveral: boolean) {
  if (isSeveral && Array.isArray(expected) && Array.isArray(happened) && expected.length === happened.length) {
    const at = firstDifferent<Data>(happened, expected, isSame);
    const step = expected.length === 1 ? "" : `; result ${at + 1} of ${expected.length}`;
    const noted = { expected: (happened as Data[]).with(at, expected[at] as Data), happened, isStepwise: true };
    return { step, expected: expected[at] as Data, happened: happened[at] as Data, noted };
  }
  const [wanted = expected, got = happened] = differing(expected, happened, isSame);
  const [field] =
    isRecord(wanted) && isRecord(got) ? Object.keys(wanted).filter((name) => Object.hasOwn(got, name)) : [];
  const part = (whole: Data): Data => (isSeveral && field !== undefined && isRecord(whole) ? whole[field]! : whole);
  return { step: "", expected: wanted, happened: got, noted: { expected: part(expected), happened: part(happened) } };
}

type Input<Args> = {
  /** The random numbers from which the input was made. */
  readonly drawn: readonly number[];
  readonly picks: readonly Picked[];
  readonly args: Args;
};

type Failing<Args> = Input<Args> & {
  readonly calls: readonly Call[];
  readonly right: Data;
  readonly happened: Happened;
  readonly size: number;
};

type Happened = { readonly value: Data } | { readonly fault: string };

function differing(right: Data, happened: Data, isSame: (one: Data, other: Data) => boolean): readonly Data[] {
  if (!isRecord(right) || !isRecord(happened)) return [right, happened];
  const isRight = (name: string): boolean =>
    Object.hasOwn(right, name) && Object.hasOwn(happened, name) && isSame(happened[name]!, right[name]!);
  return [right, happened].map((record) =>
    Object.fromEntries(Object.entries(record).filter(([name]) => !isRight(name))),
  );
}

/** Runs the check's own code, so that a TypeError in it is not blamed on the answer. */
function withoutAnswer<Result>(check: string, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (isOtherForm(error)) throw new Wrong(ownFault(check, error));
    throw error;
  }
}

/** An answer that throws is wrong for this input; one that cannot be called at all is wrong for every input. */
function attempted(ask: () => Data): Happened {
  try {
    return { value: ask() };
  } catch (error) {
    if (error instanceof AnswerError && (error.fault === "threw" || error.fault === "not plain data")) {
      return { fault: `an error: ${error.message}` };
    }
    if (isOtherForm(error)) return { fault: otherForm };
    throw error;
  }
}

/** Whether two results are equal, but for numbers that differ a little. */
function isNear(happened: Data, right: Data, tolerance: number): boolean {
  if (typeof happened === "number" && typeof right === "number") return Math.abs(happened - right) <= tolerance;
  if (tolerance === 0 || typeof happened !== "object" || typeof right !== "object" || !happened || !right) {
    return sameData(happened, right);
  }
  const fields = Object.entries(right as { readonly [field: string]: Data });
  if (Array.isArray(happened) !== Array.isArray(right) || Object.keys(happened).length !== fields.length) return false;
  const other = happened as { readonly [field: string]: Data };
  return fields.every(([field, value]) => Object.hasOwn(other, field) && isNear(other[field]!, value, tolerance));
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function smaller<Args>(one: Failing<Args>, other: Failing<Args>): Failing<Args> {
  if (one.size !== other.size) return one.size < other.size ? one : other;
  return sum(other.drawn) < sum(one.drawn) ? other : one;
}

/** The maximum number of shrinking attempts. */
const attemptsMost = 2000;

/**
 * Shrinks a failing input: removes some of the random numbers, or makes them smaller, for as long as the answer is
 * wrong in the same way.
 */
function smallest<Args>(first: Failing<Args>, judge: (next: () => number) => Failing<Args> | undefined): Failing<Args> {
  let best = first;
  let attempts = 0;
  const improves = (drawn: readonly number[]): boolean => {
    if (attempts++ >= attemptsMost) return false;
    const found = judge(inTurn(drawn));
    if (found === undefined || "fault" in found.happened !== "fault" in first.happened) return false;
    if (smaller(best, found) === best) return false;
    best = found;
    return true;
  };
  for (let before: Failing<Args> | undefined; before !== best;) {
    before = best;
    for (const length of [8, 4, 2, 1]) {
      for (let from = best.drawn.length - length; from >= 0; from--) improves(best.drawn.toSpliced(from, length));
    }
    for (const name of new Set(best.picks.map(({ item }) => item))) renamings(best, name).some(improves);
    for (let at = 0; at < best.drawn.length; at++) {
      if (best.drawn[at] === 0 || improves(best.drawn.with(at, 0))) continue;
      // The least number with which the answer is still wrong lies between these two.
      let [low, high] = [0, best.drawn[at] ?? 0];
      for (let round = 0; round < 8; round++) {
        const middle = (low + high) / 2;
        if (at < best.drawn.length && improves(best.drawn.with(at, middle))) high = middle;
        else low = middle;
      }
    }
  }
  return best;
}

/** Leaves out one step after the other, from the last one on, until each that is left is needed. */
function fewestSteps<Args extends readonly Argument[]>(
  first: Failing<Args>,
  judge: (input: Input<Args>) => Failing<Args> | undefined,
): Failing<Args> {
  let best = first;
  const stepsOf = ({ args }: Failing<Args>) => args[0] as readonly Argument[];
  for (let before: Failing<Args> | undefined; before !== best;) {
    before = best;
    for (let at = stepsOf(best).length - 1; at >= 0 && stepsOf(best).length > 1; at--) {
      const found = judge({ ...best, args: best.args.with(0, stepsOf(best).toSpliced(at, 1)) as unknown as Args });
      if (found !== undefined && "fault" in found.happened === "fault" in first.happened) best = found;
    }
  }
  return best;
}

/** The random numbers with which an earlier, plainer name is picked wherever this one was. */
function renamings({ drawn, picks }: Failing<unknown>, name: unknown): readonly (readonly number[])[] {
  const places = picks.filter(({ item }) => item === name);
  const list = typeof name === "string" ? (places[0]?.list ?? []) : [];
  return [...new Set(list.slice(0, list.indexOf(name)))].map((plainer) => {
    const changed = [...drawn];
    for (const { at, list: from } of places) {
      if (from.includes(plainer)) changed[at] = (from.indexOf(plainer) + 0.01) / from.length;
    }
    return changed;
  });
}

/** Formats an argument as source code. */
function argumentText(argument: Argument): string {
  return argument === undefined ? "undefined" : dataText(argument as Data);
}
