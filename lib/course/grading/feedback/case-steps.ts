/**
 * Builds the step-by-step view of a failing test case. After all verdicts have been reported, the case's calls are
 * replayed in a copy of the answer that is instrumented to record lines and variables (observer.ts). Lines are shown
 * only if that copy gives the same results as the judged one.
 */
import type { Data } from "../../../base/data/data";
import { stepsOf } from "../../../draw/player/build";
import { timeText } from "../../../draw/words";
import { changesBetween } from "../../../explain/line-coverage/hits";
import type { FieldChange, Hit } from "../../../explain/line-coverage/model";
import type { NodeId } from "../../../base/protocol";
import type { Traced } from "../../../base/trace/replay";
import { AnswerError } from "../realm/answer";
import { argumentsOf, CallLog, failingCalls, withCallLog, maxRecentCalls, replyOf } from "./call-log";
import type { Call, CallReplayer } from "./call-log";
import { callWriter, codeText, effectsOf } from "./call-text";
import type { Mark } from "./call-text";
import { comparisonText } from "./comparison-text";
import { firstDifferent } from "./difference";
import type { Outcome } from "../exercise";
import { maxCaseCalls, markOf, sameReply } from "./failing-case";
import type { JudgedAnswer } from "../realm/guest-answer";
import { nodeStepsIn } from "../realm/system";
import type { NodeStep } from "../realm/system";
import { handleAgain, nodeStepsAt } from "./printed";
import type { Failure } from "../checks/run-checks";
import type { ObjectObservation, StepObservation, Variables } from "../compiler/program";
import { boundedStep, maxStepHits, maxCaseSteps } from "./stepped-case";
import type { CaseStep, CaseSteps } from "./stepped-case";
import { allFrames } from "./storyboard-line-numbers";

/** The answer that was judged, and its instrumented copy. */
export interface Copies {
  readonly judged: JudgedAnswer;
  /** The copy with coverage counters. */
  readonly counted: JudgedAnswer;
}

/** A step to replay. The replay adds `hits`: the statements and conditions that ran. */
interface PlannedStep extends Omit<CaseStep, "hits"> {
  readonly calls: readonly Call[];
  /** The node steps, used instead of `calls` if the answer is a whole system. */
  readonly ofNodes?: readonly NodeStep[];
}

/** The calls and steps to replay for a failing case. */
export interface Plan {
  /** Where the steps come from, such as a simulated run or the check's calls. */
  readonly kind: CaseSteps["kind"];
  /** Setup calls, which are replayed first and not shown. */
  readonly before: readonly Call[];
  readonly steps: readonly PlannedStep[];
  /** Whether `steps` omits some of the case's steps. */
  readonly isPart: boolean;
}

type PlanBuilder = () => Plan | undefined;

/**
 * The steps of a failing case; undefined if none of the answer's lines can be shown. The answer's errors are never
 * thrown.
 */
export function caseSteps(failure: Failure, { judged, counted: instrumented }: Copies): CaseSteps | undefined {
  const plans = plansOf(failure, judged);
  for (const buildPlan of [...plans, ...afterEarlierCalls(plans, failure)]) {
    const plan = ignoreErrors(buildPlan);
    if (plan === undefined) continue;
    // `inOneCheck` runs a function within one check's budget.
    const steps = ignoreErrors(() => instrumented.inOneCheck!(() => replayPlan(plan, instrumented)));
    const lastWithHits = steps?.findLastIndex(({ hits }) => hits.length > 0) ?? -1;
    if (steps === undefined || lastWithHits === -1) continue;
    const wrongAt = plan.kind === "run" ? failure.outcome.run?.wrongAt : undefined;
    const wrongIndex =
      wrongAt === undefined
        ? steps.findIndex((step) => step.wrong !== undefined && step.hits.length > 0)
        : steps.findLastIndex(({ event, hits }) => event <= wrongAt && hits.length > 0);
    // A case fails at its last step. A sample of calls has no failing step, so it opens at its first.
    const fallbackIndex = plan.kind === "sample" ? steps.findIndex(({ hits }) => hits.length > 0) : lastWithHits;
    return { kind: plan.kind, steps, opening: wrongIndex === -1 ? fallbackIndex : wrongIndex, isPart: plan.isPart };
  }
  return undefined;
}

/** The same plans after the calls of an earlier check, for an answer that fails only with the state that they left. */
function afterEarlierCalls(plans: readonly PlanBuilder[], { outcome, earlierCalls = [] }: Failure): PlanBuilder[] {
  if (outcome.run !== undefined || earlierCalls.length === 0) return [];
  return plans.map((buildPlan) => () => {
    const plan = buildPlan();
    return plan && { ...plan, before: [...earlierCalls, ...plan.before] };
  });
}

/** The indexes of the events that a storyboard (the key steps of a failing run) shows or attributes actions to. */
function storyEvents({ evidence }: Outcome): ReadonlySet<number> {
  const frames = evidence?.storyboard ? allFrames(evidence.storyboard) : [];
  return new Set(frames.flatMap(({ event, actions }) => [event, ...actions.map(({ origin }) => origin?.[0] ?? event)]));
}

/** Finds the statements that caused a storyboard's actions, by event index. The answer's errors are never thrown. */
export function storyOrigins(
  { outcome }: Failure,
  { judged, counted: instrumented }: Copies,
): { readonly [event: number]: unknown } {
  const storyEventIds = storyEvents(outcome);
  const origins: { [event: number]: unknown } = {};
  const replayRun = (run: Traced): void => {
    for (const index of run.trace.events.keys()) {
      const [step] = storyEventIds.has(index) ? nodeStepsAt(run, index) : [];
      if (step) origins[index] = (step.seenIn(instrumented, true) as StepObservation).origins;
    }
  };
  if (storyEventIds.size > 0)
    ignoreErrors(() => judged.inOneCheck!(() => instrumented.inOneCheck!(() => replayRun(outcome.run!.traced))));
  return origins;
}

/** A replayed answer may give different or malformed replies. Its verdict stands, so an error loses only the lines. */
export function ignoreErrors<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}

/**
 * Candidate plans, best first. Fallbacks are needed because a plan may run none of the answer's code (which may run
 * only before a simulation starts), or may lack earlier calls that it depends on.
 */
export function plansOf({ outcome, log }: Failure, judged: JudgedAnswer): readonly PlanBuilder[] {
  const { run, case: reportedCase, message } = outcome;
  // `from` indexes the latest assertion's first call. `first` and `recent` are the check's first and last calls.
  const { calls: allCalls = [], from, first, recent } = log;
  // A check may throw through the answer on purpose. Such calls, whose error the message omits, are not shown.
  const isProbe = (call: Call): boolean => {
    const reply = replyOf(call);
    return reply.kind === "fault" && reply.fault === "threw" && !message.includes(reply.message.slice(0, 80));
  };
  const failedCall = [...allCalls, ...recent].findLast((call) => replyOf(call).kind === "fault" && !isProbe(call));
  const failurePlan = (calls: readonly Call[]): Plan | undefined =>
    failedCall && calls.at(-1) === failedCall
      ? callsPlan(calls, { at: calls.length - 1, text: "fails" }, outcome)
      : undefined;
  const dependencyPlan = (): Plan | undefined => {
    const needed = failingCalls(log, maxCaseSteps);
    if (needed.length === 0 || needed.some((call) => isProbe(call))) return undefined;
    const mark = markOf(needed, log);
    return mark === undefined && needed.length > maxCaseCalls ? undefined : callsPlan(needed, mark, outcome);
  };
  const samplePlan = (calls: readonly Call[], before: readonly Call[] = []): Plan => {
    const shownCalls = calls.filter((call) => !isProbe(call)).slice(0, maxRecentCalls);
    const setupCalls = before.filter(({ objectId }) => objectId !== 0);
    return { ...callsPlan(shownCalls, undefined, outcome), before: setupCalls, kind: "sample" };
  };
  const callsToFailure = allCalls.slice(0, allCalls.indexOf(failedCall!) + 1);
  const plans: readonly PlanBuilder[] = [
    () => run && judged.inOneCheck!(() => runPlan(run.traced, storyEvents(outcome))),
    // "retold": the calls that the check itself reported as its case.
    () => reportedCase && { ...callsPlan(reportedCase.calls, reportedCase.mark, outcome), kind: "retold" },
    dependencyPlan,
    () => failurePlan(failingCalls({ calls: callsToFailure, from: callsToFailure.length - 1 }, maxCaseCalls)),
    () => failurePlan([failedCall!]),
    () => samplePlan(allCalls.slice(from), allCalls.slice(0, from)),
    () => samplePlan(recent),
    () => samplePlan(first),
  ];
  return plans.map((buildPlan) => () => {
    const plan = buildPlan();
    return plan && withCreations(plan, log);
  });
}

/** Adds setup calls for the objects that the plan uses but does not create. */
function withCreations(plan: Plan, { created }: CallLog): Plan {
  const calls = [...plan.before, ...plan.steps.flatMap((step) => step.calls)];
  const objects = new Set(calls.map(({ objectId }) => objectId));
  for (const { request, objectId } of calls) if (request.kind === "create") objects.delete(objectId);
  return { ...plan, before: [...[...objects].flatMap((objectId) => created.get(objectId) ?? []), ...plan.before] };
}

/** Plans one step per call, up to the call that `mark` identifies as wrong. */
function callsPlan(allCalls: readonly Call[], mark: Mark | undefined, outcome: Outcome): Plan {
  const calls = allCalls.slice(0, mark === undefined ? undefined : mark.at + 1);
  const { shared, written: formatCall } = callWriter(calls);
  const comparison =
    outcome.expected === undefined || outcome.expected === outcome.happened ? "" : comparisonText(outcome);
  const steps = calls.flatMap((call, callIndex) => {
    const reply = replyOf(call);
    const [state] = call.request.draft === true ? argumentsOf(call) : [];
    const parts = splitBatch(call).slice(
      0,
      callIndex === mark?.at && mark.part !== undefined ? mark.part + 1 : undefined,
    );
    // A batch can hold thousands of calls, so its reply is formatted once, outside the loop over them.
    const titles = formatCall(call);
    const effects = effectsOf(call);
    return parts.map((part, index): Omit<PlannedStep, "event"> => ({
      calls: [part],
      node: "",
      title: titles[index]!,
      given: [...(state === undefined ? [] : [`state = ${codeText(state)}`]), ...shared],
      changes: state !== undefined && reply.kind === "handled" ? changesBetween(state, reply.state) : [],
      effects,
      ...(callIndex === mark?.at && index === parts.length - 1
        ? { wrong: mark.text === "fails" ? "" : mark.text === "wrong" ? comparison : mark.text }
        : {}),
    }));
  });
  const numberedSteps = steps.map((step, event) => ({ ...step, event }));
  return { ...lastSteps(numberedSteps), kind: "calls" };
}

/** Shows only the last `maxCaseSteps` steps. The calls of earlier steps become setup calls. */
function lastSteps(steps: readonly PlannedStep[]): Omit<Plan, "kind"> {
  const before = steps.slice(0, -maxCaseSteps).flatMap(({ calls }) => calls);
  return { before, steps: steps.slice(-maxCaseSteps), isPart: steps.length > maxCaseSteps };
}

/** Splits a `callAll` batch into single calls. Their replies are blanked, since later calls may have mutated them. */
function splitBatch(call: Call): readonly Call[] {
  if (call.request.kind !== "calls") return [call];
  return (argumentsOf(call) as readonly (readonly Data[])[]).map(([name, ...args]) => {
    const request = { kind: "call", objectId: call.request.objectId, name: String(name), args } as const;
    // `asked` and `said` are the request and the reply as JSON.
    return { ...call, request, asked: JSON.stringify(request), said: "" };
  });
}

/** Plans a run's case from its player's steps: the last ones, and those of the `storyEventIds` events. */
function runPlan(run: Traced, storyEventIds: ReadonlySet<number>): Plan {
  const { events } = run.trace;
  const states = new Map<NodeId, Data>();
  const playerSteps = stepsOf(run).steps;
  const from = playerSteps.length <= maxCaseSteps ? 0 : playerSteps.length - maxCaseSteps + storyEventIds.size;
  const isShown = (event: number, index: number): boolean => index >= from || storyEventIds.has(event);
  const steps = playerSteps.map(({ event, text, log }, index): PlannedStep => {
    const first = events[event]!;
    const node = "node" in first ? (first.node ?? "") : "";
    const before = states.get(node) ?? null;
    const stepLog = new CallLog();
    const stepEvents = events.slice(event, playerSteps[index + 1]?.event);
    const nodeSteps = withCallLog(stepLog, () =>
      nodeStepsIn(() => {
        for (const stepEvent of stepEvents) handleAgain(run, stepEvent, states);
      }),
    );
    const calls = stepLog.calls ?? [];
    // A state's text can be as long as the run, so it is written only where it is shown.
    if (!isShown(event, index)) return { calls, event, node, title: text, given: [], changes: [], effects: [] };
    const isOneNode = stepEvents.filter(({ kind }) => kind === "start").length <= 1;
    const { written: formatCall } = callWriter(calls);
    const isFailure = first.kind === "violation" || first.kind === "fail";
    return {
      calls,
      ofNodes: nodeSteps,
      event,
      node: isOneNode ? node : "",
      when: timeText(run.trace.time, first.at),
      title: text,
      ...(nodeSteps.length === 1 && { state: formatFields(before) }),
      given: [
        ...(before === null || calls.length + nodeSteps.length === 0 ? [] : [`state = ${codeText(before)}`]),
        ...calls.slice(0, 4).flatMap((call) => formatCall(call)),
      ],
      changes: isOneNode && first.kind !== "crash" ? changesBetween(before, states.get(node) ?? null) : [],
      effects: isFailure
        ? []
        : log
            .slice(first.kind === "deliver" || first.kind === "timer" ? 1 : 0)
            .map((line) => line.text)
            .filter((line) => !text.endsWith(line)),
      ...(isFailure ? { wrong: "" } : {}),
    };
  });
  if (storyEventIds.size === 0) return { ...lastSteps(steps), kind: "run" };
  return {
    kind: "run",
    before: [],
    steps: steps.filter(({ event }, index) => isShown(event, index)),
    isPart: from > 0,
  };
}

const formatFields = (state: Data): readonly string[] =>
  Object.entries(state ?? {}).map(([name, value]) => `${name} = ${codeText(value as Data)}`);

/** The step budget of a replay. It is small, because instrumented code is many times slower. */
const maxReplaySteps = 5_000_000;
/** The step budget for replaying a call that ran out of steps: enough to show a few iterations of its loop. */
const maxEndlessCallSteps = 10_000;

/** Replays a plan in the instrumented copy. @throws AnswerError if the copy behaves differently from the judged one */
function replayPlan({ before, steps }: Plan, instrumented: JudgedAnswer): readonly CaseStep[] {
  if (steps.some(({ ofNodes: nodeSteps = [] }) => nodeSteps.length > 0))
    return steps.map((step) => replayNodeSteps(step, instrumented));
  const first = before[0] ?? steps.find(({ calls }) => calls.length > 0)?.calls[0];
  if (first === undefined) return [];
  const replay = new Replay(first.copy("fresh", instrumented.place), first);
  for (const call of before) replay.replayCall(call, false);
  return steps.map(({ calls, ...step }) => {
    const observations = calls.map((call) => replay.replayCall(call, true)!);
    const hits = new Map(observations.flatMap((observation) => observation.hits).map((hit) => [String(hit), hit]));
    const changes = [...step.changes, ...observations.flatMap((observation) => observation.changes)];
    // Omit a protocol object's variables, which hold only its configuration.
    const ownVariables = calls[0]?.request.kind === "handle" ? [] : (observations[0]?.ownVariables ?? []);
    const given = [...ownVariables.map(([name, value]) => `${name} = ${value}`), ...step.given];
    const printed = observations.flatMap((observation) => observation.printed);
    // The answer controls these values, so they are truncated before they leave its process.
    return boundedStep(
      { ...step, hits: [...hits.values()], changes, given, ...(printed.length > 0 && { printed }) },
      Infinity,
    );
  });
}

function replayNodeSteps({ ofNodes: nodeSteps = [], ...step }: PlannedStep, instrumented: JudgedAnswer): CaseStep {
  const observations = nodeSteps.map((item) => item.seenIn(instrumented) as StepObservation);
  const hits = new Map(observations.flatMap((item) => item.hits).map((hit) => [String(hit), hit]));
  const locals = observations.length === 1 ? observations[0]!.locals.map(([name, value]) => `${name} = ${value}`) : [];
  const printed = nodeSteps.flatMap((item) => item.printed);
  return boundedStep(
    {
      ...step,
      hits: [...hits.values()],
      locals: [...new Set(locals)],
      stateNames: observations[0]?.stateNames,
      printed,
    },
    Infinity,
  );
}

interface ObservedCall {
  readonly hits: readonly Hit[];
  readonly changes: readonly FieldChange[];
  /** The object's variables before the call. */
  readonly ownVariables: Variables;
  readonly printed: readonly string[];
}

/** A look at an object, with the lines that the answer has printed since the last look. */
type Inspection = ObjectObservation & Pick<ObservedCall, "printed">;

/** Replays calls in the instrumented copy. */
class Replay {
  constructor(
    /** Sends a call to the instrumented copy, and returns the reply as JSON. */
    private readonly copy: CallReplayer,
    /** A placeholder for requests that replay no recorded call, such as setting the step budget. */
    private readonly anyCall: Call,
  ) {
    this.setStepBudget(maxReplaySteps);
  }

  /** @throws AnswerError if the result differs from the recorded one */
  replayCall(recordedCall: Call, isShown: boolean): ObservedCall | undefined {
    // In a case that repeats its calls, the repeat's objects have negated ids (failing-case.ts).
    const call = { ...recordedCall, objectId: Math.abs(recordedCall.objectId) };
    const isNew = call.request.kind === "create";
    const before = isShown || isNew ? this.inspect(isNew ? 0 : call.objectId) : undefined;
    const reply = call.said === "" ? undefined : replyOf(call);
    if (reply?.kind === "fault" && reply.fault === "out of time") this.replayEndlessCall(call);
    else {
      const replyJson = this.copy(call);
      if (reply && replyJson !== call.said && !sameReply(call, { said: replyJson }))
        throw new AnswerError("threw", "another result");
    }
    if (before === undefined) return undefined;
    const after = this.inspect(call.objectId);
    const changes = [...changedVariables(before.own, after.own), ...changedVariables(before.shared, after.shared)];
    return { hits: after.hits.slice(0, maxStepHits), changes, ownVariables: before.own, printed: after.printed };
  }

  private replayEndlessCall(call: Call): void {
    this.setStepBudget(maxEndlessCallSteps + call.asked.length);
    try {
      this.copy(call);
    } catch {
      return this.setStepBudget(maxReplaySteps);
    }
    throw new AnswerError("threw", "this call ends: others had used up the steps");
  }

  private setStepBudget(steps: number): void {
    this.copy(this.anyCall, JSON.stringify({ kind: "grant", objectId: 0, name: "", steps }));
  }

  private inspect(objectId: number): Inspection {
    const reply = replyOf({ said: this.copy(this.anyCall, JSON.stringify({ kind: "look", objectId, name: "" })) });
    if (reply.kind !== "value") throw new AnswerError("threw", "the answer cannot be looked at");
    const observation = reply.value as Inspection;
    return objectId === 0 ? { ...observation, own: [] } : observation;
  }
}

const maxValueLength = 160;

/** The variables that changed. Long values are cut to the part where they first differ. */
function changedVariables(before: Variables, after: Variables): readonly FieldChange[] {
  const oldValues = new Map(before);
  return after.flatMap(([field, value]) => {
    const oldValue = oldValues.get(field);
    if (oldValue === value) return [];
    const isLong = oldValue !== undefined && Math.max(oldValue.length, value.length) > maxValueLength;
    const from = isLong ? Math.max(0, firstDifferent(oldValue, value) - maxValueLength / 4) : 0;
    const excerpt = (text: string): string =>
      `${from > 0 ? "…" : ""}${text.slice(from, from + maxValueLength)}${text.length > from + maxValueLength ? "…" : ""}`;
    return [{ field, before: oldValue === undefined ? null : excerpt(oldValue), after: excerpt(value) }];
  });
}
