/**
 * `explore`: the model checker. It tries everything that a protocol can do, in every order, within the bounds that it
 * is given.
 *
 * Where `simulate` draws one run, `explore` takes them all: each message that is on its way may arrive next, each
 * timer may fire, each node may crash, as far as the options allow. Every distinct state is judged by the properties.
 * Breadth first, the first counterexample that it finds is a shortest one.
 */
import type { ProtocolOrProtocols } from "../../model/node-states";
import { noProperty } from "../../options/remarks";
import { HandlerError } from "../../step";
import { explorationOf, stopText } from "./exploration";
import type { Conclusion, Exploration, ExplorationFailure, Verdict, CheckedProperty } from "./exploration";
import { adviceOn, counted } from "./limits";
import { ModelSubject } from "./model-subject";
import type { ExploreModelOptions, ExploreOptions, Fields } from "./options";
import { ProtocolSubject } from "./protocol-subject";
import { Search } from "./search";
import type { Stuck } from "./search";
import type { Subject } from "./subject";

const sliceMs = 40;

let unfinished: (() => Exploration) | undefined;

/**
 * Explores a protocol, or a plain model, and judges its properties.
 * @throws RangeError for an option that is not allowed, before anything runs
 * @throws HandlerError where a handler fails, reads its clock, changes a message or is not deterministic: with the
 *   run that leads there in its field `run`; with `onFailure: "report"` the result has it in `failure` instead
 * @example
 * const ring = changRoberts({ members: 3 });
 * const exploration = explore({ protocol: ring, properties: ring.contract!.safety });
 * [exploration.holds, exploration.complete]; // → [true, true]
 */
export function explore<Given extends ProtocolOrProtocols>(options: ExploreOptions<Given>): Exploration;
export function explore<State extends Fields>(options: ExploreModelOptions<State>): Exploration;
export function explore(options: unknown): Exploration {
  const search = searchOf(options);
  search.run();
  return resultOf(search);
}

/**
 * As `explore`, in slices of about 40 ms, between which other things can happen: an AbortSignal, a timer, an
 * interrupt of the cell that waits for it.
 */
export function exploreInSlices<Given extends ProtocolOrProtocols>(
  options: ExploreOptions<Given>,
): Promise<Exploration>;
export function exploreInSlices<State extends Fields>(options: ExploreModelOptions<State>): Promise<Exploration>;
export async function exploreInSlices(options: unknown): Promise<Exploration> {
  const search = searchOf(options);
  while (!search.finished) {
    search.run(sliceMs);
    await new Promise((resolve) => setImmediate(resolve));
  }
  return resultOf(search);
}

/**
 * The partial result of an exploration whose call never returned, for example in an interrupted cell. Undefined if the
 * last exploration finished.
 */
export function interruptedExploration(): Exploration | undefined {
  return unfinished?.();
}

function searchOf(given: unknown): Search {
  const options = given as ExploreOptions | ExploreModelOptions<Fields>;
  const search = new Search("model" in options ? new ModelSubject(options) : new ProtocolSubject(options));
  unfinished = () => {
    search.stop ??= "interrupt";
    const partial = report(search, { isInterrupted: true });
    unfinished = () => partial;
    return partial;
  };
  return search;
}

function resultOf(search: Search): Exploration {
  unfinished = undefined;
  const { failure, stop, subject } = search;
  if (!failure) return report(search, { onOptions: subject.advice(stop === undefined) });
  if (!(failure.error instanceof HandlerError)) throw failure.error;
  if (subject.setting.onFailure === "report") return report(search, {});
  const { error, run } = failedRun(search, failure.error);
  throw Object.assign(error, run === undefined ? {} : { run });
}

/**
 * A handler's failure, with the run that leads to it if the protocol is deterministic. With symmetry, the search met
 * the failure in a canonical state, whose node names may differ from the run's.
 */
function failedRun(search: Search, met: HandlerError): ExplorationFailure {
  const { subject } = search;
  const { state } = search.failure!;
  if (state === undefined) return { error: met };
  const path = search.pathTo(state);
  let error = met;
  try {
    const run = subject.run(path, () => {
      if (subject.canonicalise && path.length > 0) error = failureHere(subject) ?? met;
      return { property: "no handler fails", sentence: error.message, kind: "fail", error };
    });
    return { error, run };
  } catch {
    return { error: met };
  }
}

/** The failure of a handler that a step from the current row meets, if one does. */
function failureHere(subject: Subject): HandlerError | undefined {
  try {
    subject.expand({ arrive: () => subject.states.add() });
  } catch (error) {
    if (error instanceof HandlerError) return error;
    throw error;
  }
  return undefined;
}

/** `isInterrupted`: the search was stopped in the middle of whatever it was doing. */
function report(
  search: Search,
  { onOptions, isInterrupted = false }: { onOptions?: string | undefined; isInterrupted?: boolean },
): Exploration {
  const { subject, stop, failure } = search;
  const advice = [adviceOn(stop, subject.setting.limits), onOptions].filter(Boolean).join("\n");
  const counts = {
    distinct: search.distinct,
    generated: search.generated,
    depth: search.reached,
    deadEnds: search.deadEnds,
    leftOut: search.leftOut,
    handlerRuns: subject.runs,
    milliseconds: search.gauge.milliseconds,
    guards: subject.guards,
    subject: subject.text,
  };
  const verdicts = subject.properties.map((property, index): Verdict => {
    const finding = search.findings[index];
    const found =
      finding === undefined ? withoutFinding(search, property) : withFinding(search, property, finding, isInterrupted);
    return { property: property.name, kind: property.kind, ...found };
  });
  return explorationOf({
    ...(stop === undefined ? {} : { stoppedBy: stop }),
    verdicts,
    ...(failure?.error instanceof HandlerError ? { failure: failedRun(search, failure.error) } : {}),
    ...counts,
    remarks: remarksOn(search),
    ...(advice === "" ? {} : { advice }),
  });
}

function remarksOn(search: Search): readonly string[] {
  const { subject, stop, failure, generated, distinct, deadEnds, isAllLeftOut, isBoundVague } = search;
  const remarks = [...subject.remarks(stop === undefined && !failure && !isAllLeftOut)];
  if (subject.properties.length === 0) remarks.push(noProperty);
  if (isAllLeftOut) {
    remarks.push(
      "`within` is false from the beginning, so no step was taken. Return true for the states to go on from.",
    );
  }
  if (isBoundVague) {
    remarks.push("`within` returned undefined for some states, and no step was taken from them. Return true or false.");
  }
  if (subject instanceof ModelSubject && deadEnds === distinct && generated === distinct) {
    remarks.push("The model takes no step. Return the steps from `next`: [{ action, state }].");
  }
  return remarks;
}

type Judged = Omit<Verdict, "property" | "kind">;

/**
 * The verdict if a deciding state was found, in which an `always` fails, a `sometimes` holds, or a goal is out of
 * reach.
 */
function withFinding(search: Search, property: CheckedProperty, state: number, isInterrupted: boolean): Judged {
  const path = search.pathTo(state);
  const stuck = property.kind === "canAlwaysReach" ? search.stuck(property, state) : undefined;
  const after = `after ${counted(path.length - 1, "step")}`;
  const judged: Judged =
    property.kind === "sometimes"
      ? { outcome: "held", text: `happens ${after}` }
      : { outcome: "violated", text: `violated ${after}` };
  try {
    return { ...judged, run: search.subject.run(path, () => conclusionOf(property, stuck), stuck?.wayOn) };
  } catch (error) {
    // An interrupted exploration may be unable to reconstruct the run.
    if (isInterrupted) return judged;
    throw error;
  }
}

/** The conclusion about a property. The current row must be the run's last state. */
function conclusionOf(checked: CheckedProperty, stuck: Stuck | undefined): Conclusion {
  const property = checked.name;
  if (checked.kind === "sometimes") return { property, sentence: `reached: ${property}`, kind: "shown" };
  if (stuck) {
    const how = stuck.isSavedByFaults ? "can only be reached after another fault" : "can no longer be reached";
    return { property, sentence: `from here this ${how}: ${property}`, kind: "violation", goal: checked };
  }
  const verdict = checked.judge();
  const sentence = verdict === true || verdict === "" ? property : `${property}: ${verdict}`;
  return { property, sentence, kind: "violation" };
}

const soFar = { always: "no violation so far", sometimes: "not reached so far", canAlwaysReach: "unknown" };

/**
 * The verdict if no deciding state was found. Beyond `within` and `firings`, and beyond where the search stopped,
 * nothing is known.
 */
function withoutFinding(search: Search, goal: CheckedProperty): Judged {
  const { distinct, stop, subject } = search;
  const { kind, name: property } = goal;
  if (stop !== undefined || search.failure) {
    const why = stop === undefined ? "a handler failed" : stopText[stop];
    const text = `${soFar[kind]}: checked ${counted(distinct, "state")} up to depth ${search.reached}, then ${why}`;
    return { outcome: "unknown", text };
  }
  if (search.isAllLeftOut) return { outcome: "unknown", text: "unknown: `within` leaves out every step" };
  const isBounded = search.leftOut + search.heldBack > 0;
  const all = distinct === 1 ? "the only state" : `all ${counted(distinct, "state")}`;
  if (kind === "always") return { outcome: "held", text: `holds in ${all}${isBounded ? " within the bounds" : ""}` };
  if (kind === "sometimes") {
    if (isBounded) return { outcome: "unknown", text: `not reached within the bounds: checked ${all}` };
    const conclusion = {
      property,
      sentence: `in no run does this happen: ${property}`,
      kind: "violation",
      goal,
    } as const;
    const instead = subject.run([0], () => conclusion, subject.usualWayOn(0));
    return { outcome: "violated", text: `never happens: checked ${all}`, instead };
  }
  if (!isBounded) return { outcome: "held", text: `can be reached from ${all}` };
  const text = `unknown: no run gets stuck within the bounds, but some end at them; checked ${all}`;
  return { outcome: "unknown", text };
}
