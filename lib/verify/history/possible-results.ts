/** Finds the results that a conflict's last operation could have returned instead, if there are only a few. */
import { canonical } from "../../model/data";
import type { Data, Operation } from "../../protocol";
import { explaining } from "./effort";
import type { Effort } from "./effort";
import { wasRefused } from "./events";
import { searchForward } from "./forward";
import type { AnyModel } from "./model";
import { groupsByPart, partsOf } from "./parts";
import type { Part } from "./parts";
import { isRegister } from "./register";
import { Window, placesOf } from "./window";
import type { TimeUnit } from "./sentences";
import type { Wrong } from "./shrink";

/** The inputs for explaining a violation. */
export interface Case {
  readonly history: readonly Operation[];
  readonly model: AnyModel;
  readonly part: Part;
  readonly wrong: Wrong;
  readonly unit: TimeUnit;
  readonly timeLimitMs: number;
}

/** Alternative results are not computed for an operation that returns after more events than this. */
const insteadMax = 2_000;

/** The step budget for finding alternative results. */
const insteadSteps = 2_000_000;

/** More answers than this are not worth naming. */
export const insteadNamed = 3;

/** The maximum number of unread values to try. If there are more, no alternatives are reported. */
const unseenMax = 8;

/** A clause that lists the possible results, or an empty string. */
export function instead(each: Case, width: number): string {
  const { part, wrong, timeLimitMs } = each;
  const { problem } = part;
  const { space, kinds } = problem;
  const last = wrong.conflict.at(-1)!;
  const { operation, client } = space.kinds[kinds[last]!]!;
  const places = placesOf(problem);
  if (places.returned[last]! > insteadMax) return "";
  const whole = new Window(problem, places, 0, places.returned[last]!, problem.starts);
  const strict = new Set(whole.within);
  const effort = explaining(timeLimitMs / 4, insteadSteps);
  const answers = answersOf(part, last);
  const possible: Data[] = [];
  for (const answer of answers.values()) {
    if (possible.length > insteadNamed) return "";
    const other = new Map([[last, space.kindId(operation, answer, client)]]);
    const { found } = whole.search(strict, width, effort, other);
    if (found === "gave up") return "";
    if (found === "an order") possible.push(answer);
  }
  const unseen = unseenAnswers(each, answers, width, effort);
  if (unseen === undefined || possible.length + unseen.length > insteadNamed + 1) return "";
  const named = [...possible, ...unseen].map((answer) =>
    answer === null ? "nothing" : typeof answer === "string" ? answer : canonical(answer),
  );
  return named.length === 0 ? "" : `; the only possible result was ${named.join(" or ")}`;
}

/** What the operation would answer in any of the states that were possible at some time. */
function answersOf({ problem: { space, kinds } }: Part, operation: number): ReadonlyMap<string, Data> {
  const answers = new Map<string, Data>();
  for (const state of space.states.keys()) {
    if (state >= insteadStates) break;
    for (const answer of space.answers(state, kinds[operation]!)) answers.set(canonical(answer), answer);
  }
  return answers;
}

const insteadStates = 64;

/**
 * The search for an order leaves out values that no operation saw. The last operation could have been the one to see
 * them: each is tried in the whole history up to there. Undefined where that cannot be found out.
 */
function unseenAnswers(
  { history, model, part, wrong }: Case,
  known: ReadonlyMap<string, Data>,
  width: number,
  effort: Effort,
): readonly Data[] | undefined {
  const index = part.indices[wrong.conflict.at(-1)!]!;
  const last = history[index]!;
  const judged = [...history.keys()].filter((each) => !wasRefused(history[each]!));
  const group = groupsByPart(history, judged, model).find((indices) => indices.includes(index))!;
  const before = group.filter((each) => history[each]!.invoked <= last.returned!);
  const answers = new Map<string, Data>();
  for (const value of lastingValues(
    model,
    before.map((each) => history[each]!),
    last,
  )) {
    const answer =
      isRegister(model) && "apply" in model ? model.apply(value, last.operation, last.client).result : value;
    if (answer !== undefined && !known.has(canonical(answer))) answers.set(canonical(answer), answer);
  }
  if (answers.size > unseenMax) return undefined;
  const possible: Data[] = [];
  for (const answer of answers.values()) {
    const until = before.map((each): Operation => {
      const { returned, ...open } = history[each]!;
      if (each === index) return { ...last, result: answer };
      return returned === undefined || returned > last.returned! ? open : { ...open, returned };
    });
    for (const { problem } of partsOf(until, [...until.keys()], model)) {
      const { found, exact } = searchForward(problem, { width, effort });
      if (found === "an order") possible.push(answer);
      else if (found !== "no order" || !exact) return undefined;
    }
  }
  return possible;
}

/** The values that may still have been there: those that nothing had certainly overwritten when `last` was called. */
function lastingValues(model: AnyModel, operations: readonly Operation[], last: Operation): readonly Data[] {
  const { values } = model;
  if (!values) return [];
  const overwriting = operations.filter(
    ({ operation, returned }) => model.overwrites?.(operation) === true && (returned ?? Infinity) < last.invoked,
  );
  const latest = Math.max(-Infinity, ...overwriting.map(({ invoked }) => invoked));
  const lasting = operations.filter(({ returned }) => (returned ?? Infinity) >= latest);
  const left = lasting.flatMap(({ operation }) => values.leaves(operation) ?? []);
  return isRegister(model) && overwriting.length === 0 ? [model.initial, ...left] : left;
}
