/**
 * The steps of a failing case. Its calls are replayed in the instrumented copy of the answer (observer.ts), after all
 * verdicts have been reported. Lines are shown only if that copy gives the same results as the one that was judged.
 */
import type { Data } from "../../model/data";
import { stepsOf } from "../../draw/player/build";
import { timeText } from "../../draw/words";
import { changesBetween } from "../../lines/hits";
import type { FieldChange, Hit } from "../../lines/model";
import type { NodeId } from "../../protocol";
import type { Traced } from "../../trace/replay";
import { AnswerError } from "../realm/answer";
import { argumentsOf, CallLog, failingCalls, logged, recentMost, replyOf } from "./call-log";
import type { Call, Copy } from "./call-log";
import { callWriter, codeText, effectsOf } from "./call-text";
import type { Mark } from "./call-text";
import { firstDifferent } from "./difference";
import type { Outcome } from "../exercise";
import { callsMost, markOf, sameReply } from "./failing-case";
import type { JudgedAnswer } from "../realm/guest-answer";
import { nodeStepsIn } from "../realm/system";
import type { NodeStep } from "../realm/system";
import { handleAgain } from "./printed";
import type { Failure } from "../checks/run-checks";
import type { Seen, SeenInStep, Variables } from "../compiler/observer";
import { boundedStep, hitsMost, stepsMost } from "./stepped-case";
import type { CaseStep, CaseSteps } from "./stepped-case";
import { allFrames } from "./story-lines";

/** The answer that was judged, and its instrumented copy. */
export interface Copies {
  readonly judged: JudgedAnswer;
  readonly counted: JudgedAnswer;
}

/** A step before its lines are known. */
interface Planned extends Omit<CaseStep, "hits"> {
  readonly calls: readonly Call[];
  /** The node steps, used instead of `calls` if the answer is a whole system. */
  readonly ofNodes?: readonly NodeStep[];
}

/** A case before its lines are known. */
export interface Plan {
  readonly kind: CaseSteps["kind"];
  /** Calls that are made first, and not shown. */
  readonly before: readonly Call[];
  readonly steps: readonly Planned[];
  readonly isPart: boolean;
}

/**
 * The steps of a failing case; undefined if none of the answer's lines can be shown. The answer's errors are never
 * thrown.
 */
export function caseSteps(failure: Failure, { judged, counted }: Copies): CaseSteps | undefined {
  for (const planned of plansOf(failure, judged)) {
    const plan = unlessItFails(planned);
    if (plan === undefined) continue;
    const steps = unlessItFails(() => counted.inOneCheck!(() => played(plan, counted)));
    const last = steps?.findLastIndex(({ hits }) => hits.length > 0) ?? -1;
    if (steps === undefined || last === -1) continue;
    const wrongAt = plan.kind === "run" ? failure.outcome.run?.wrongAt : undefined;
    const wrong =
      wrongAt === undefined
        ? steps.findIndex((step) => step.wrong !== undefined && step.hits.length > 0)
        : steps.findLastIndex(({ event, hits }) => event <= wrongAt && hits.length > 0);
    // A case ends where it has gone wrong, but a sample of many calls has no such end.
    const likeliest = plan.kind === "sample" ? steps.findIndex(({ hits }) => hits.length > 0) : last;
    return { kind: plan.kind, steps, opening: wrong === -1 ? likeliest : wrong, isPart: plan.isPart };
  }
  return undefined;
}

/** The events of a storyboard's frames, and those that their lines come from. */
function storyEvents({ evidence }: Outcome): ReadonlySet<number> {
  const frames = evidence?.storyboard ? allFrames(evidence.storyboard) : [];
  return new Set(frames.flatMap(({ event, actions }) => [event, ...actions.map(({ origin }) => origin?.[0] ?? event)]));
}

/** By event, the statements behind a storyboard's actions. The answer's errors are never thrown. */
export function storyOrigins({ outcome }: Failure, { judged, counted }: Copies): { readonly [event: number]: unknown } {
  const wanted = storyEvents(outcome);
  const origins: { [event: number]: unknown } = {};
  const states = new Map<NodeId, Data>();
  const follow = (run: Traced): void => {
    for (const [at, event] of run.trace.events.slice(0, Math.max(...wanted) + 1).entries()) {
      const [step] = nodeStepsIn(() => handleAgain(run, event, states));
      if (step && wanted.has(at)) origins[at] = (step.seenIn(counted, true) as SeenInStep).origins;
    }
  };
  if (wanted.size > 0)
    unlessItFails(() => judged.inOneCheck!(() => counted.inOneCheck!(() => follow(outcome.run!.traced))));
  return origins;
}

/**
 * Ignores errors: a replayed answer may reply differently or malformed. It is judged already, so only its lines are
 * lost.
 */
function unlessItFails<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}

/** Candidate cases to show, best first. An answer's code may run only before a run begins, or need earlier calls. */
export function plansOf({ outcome, log }: Failure, judged: JudgedAnswer): readonly (() => Plan | undefined)[] {
  const { run, case: told, message } = outcome;
  const { calls: all = [], from, first, recent } = log;
  // A check may also probe an answer by throwing errors through it. These calls are no part of the case.
  const isProbe = (call: Call): boolean => {
    const reply = replyOf(call);
    return reply.kind === "fault" && reply.fault === "threw" && !message.includes(reply.message.slice(0, 80));
  };
  const culprit = [...all, ...recent].findLast((call) => replyOf(call).kind === "fault" && !isProbe(call));
  const failing = (calls: readonly Call[]): Plan | undefined =>
    culprit && calls.at(-1) === culprit
      ? callsPlan(calls, { at: calls.length - 1, text: "fails" }, outcome)
      : undefined;
  const neededCalls = (): Plan | undefined => {
    const needed = failingCalls(log, stepsMost);
    if (needed.length === 0 || needed.some((call) => isProbe(call))) return undefined;
    const mark = markOf(needed, log);
    return mark === undefined && needed.length > callsMost ? undefined : callsPlan(needed, mark, outcome);
  };
  const sample = (calls: readonly Call[], before: readonly Call[] = []): Plan => {
    const shown = calls.filter((call) => !isProbe(call)).slice(0, recentMost);
    const earlier = before.filter(({ objectId }) => objectId !== 0);
    return { ...callsPlan(shown, undefined, outcome), before: earlier, kind: "sample" };
  };
  const upTo = all.slice(0, all.indexOf(culprit!) + 1);
  const plans: readonly (() => Plan | undefined)[] = [
    () => run && judged.inOneCheck!(() => runPlan(run.traced, storyEvents(outcome))),
    () => told && { ...callsPlan(told.calls, told.mark, outcome), kind: "retold" },
    neededCalls,
    () => failing(failingCalls({ calls: upTo, from: upTo.length - 1 }, callsMost)),
    () => failing([culprit!]),
    () => sample(all.slice(from), all.slice(0, from)),
    () => sample(recent),
    () => sample(first),
  ];
  return plans.map((planned) => () => {
    const plan = planned();
    return plan && withCreations(plan, log);
  });
}

/** Objects that were made before the case begins are made first. */
function withCreations(plan: Plan, { created }: CallLog): Plan {
  const calls = [...plan.before, ...plan.steps.flatMap((step) => step.calls)];
  const objects = new Set(calls.map(({ objectId }) => objectId));
  for (const { request, objectId } of calls) if (request.kind === "create") objects.delete(objectId);
  return { ...plan, before: [...[...objects].flatMap((objectId) => created.get(objectId) ?? []), ...plan.before] };
}

function callsPlan(all: readonly Call[], mark: Mark | undefined, { expected, happened }: Outcome): Plan {
  const calls = all.slice(0, mark === undefined ? undefined : mark.at + 1);
  const { shared, written } = callWriter(calls);
  const compared = expected === undefined || expected === happened ? "" : `expected ${expected}, got ${happened}`;
  const steps = calls.flatMap((call, at) => {
    const reply = replyOf(call);
    const [state] = call.request.draft === true ? argumentsOf(call) : [];
    const parts = partsOf(call).slice(0, at === mark?.at && mark.part !== undefined ? mark.part + 1 : undefined);
    const titles = written(call);
    return parts.map((part, index): Omit<Planned, "event"> => ({
      calls: [part],
      node: "",
      title: titles[index]!,
      given: [...(state === undefined ? [] : [`state = ${codeText(state)}`]), ...shared],
      changes: state !== undefined && reply.kind === "handled" ? changesBetween(state, reply.state) : [],
      effects: effectsOf(call),
      ...(at === mark?.at && index === parts.length - 1
        ? { wrong: mark.text === "fails" ? "" : mark.text === "wrong" ? compared : mark.text }
        : {}),
    }));
  });
  const numbered = steps.map((step, event) => ({ ...step, event }));
  return { ...lastSteps(numbered), kind: "calls" };
}

function lastSteps(steps: readonly Planned[]): Omit<Plan, "kind"> {
  const before = steps.slice(0, -stepsMost).flatMap(({ calls }) => calls);
  return { before, steps: steps.slice(-stepsMost), isPart: steps.length > stepsMost };
}

/** The calls of one `callAll`, each by itself. What they return is not compared: it may have been changed since. */
function partsOf(call: Call): readonly Call[] {
  if (call.request.kind !== "calls") return [call];
  return (argumentsOf(call) as readonly (readonly Data[])[]).map(([name, ...args]) => {
    const request = { kind: "call", objectId: call.request.objectId, name: String(name), args } as const;
    return { ...call, request, asked: JSON.stringify(request), said: "" };
  });
}

/** Plans a run's case from its player's steps: the last ones, and those of the `wanted` events. */
function runPlan(run: Traced, wanted: ReadonlySet<number>): Plan {
  const { events } = run.trace;
  const states = new Map<NodeId, Data>();
  const moments = stepsOf(run).steps;
  const steps = moments.map(({ event, text, log }, at): Planned => {
    const first = events[event]!;
    const node = "node" in first ? (first.node ?? "") : "";
    const before = states.get(node) ?? null;
    const noted = new CallLog();
    const own = events.slice(event, moments[at + 1]?.event);
    const ofNodes = logged(noted, () =>
      nodeStepsIn(() => {
        for (const one of own) handleAgain(run, one, states);
      }),
    );
    const calls = noted.calls ?? [];
    const isOneNode = own.filter(({ kind }) => kind === "start").length <= 1;
    const { written } = callWriter(calls);
    const failure = first.kind === "violation" || first.kind === "fail";
    return {
      calls,
      ofNodes,
      event,
      node: isOneNode ? node : "",
      when: timeText(run.trace.time, first.at),
      title: text,
      ...(ofNodes.length === 1 && { state: fieldsOf(before) }),
      given: [
        ...(before === null || calls.length + ofNodes.length === 0 ? [] : [`state = ${codeText(before)}`]),
        ...calls.slice(0, 4).flatMap((call) => written(call)),
      ],
      changes: isOneNode && first.kind !== "crash" ? changesBetween(before, states.get(node) ?? null) : [],
      effects: failure
        ? []
        : log
            .slice(first.kind === "deliver" || first.kind === "timer" ? 1 : 0)
            .map((line) => line.text)
            .filter((line) => !text.endsWith(line)),
      ...(failure ? { wrong: "" } : {}),
    };
  });
  const from = steps.length <= stepsMost ? 0 : steps.length - stepsMost + wanted.size;
  if (wanted.size === 0) return { ...lastSteps(steps), kind: "run" };
  return {
    kind: "run",
    before: [],
    steps: steps.filter(({ event }, at) => at >= from || wanted.has(event)),
    isPart: from > 0,
  };
}

const fieldsOf = (state: Data): readonly string[] =>
  Object.entries(state ?? {}).map(([name, value]) => `${name} = ${codeText(value as Data)}`);

/** Counters make a step many times slower, and a case needs few steps. */
const stepsInCase = 5_000_000;
/** Enough to see an endless loop go round. */
const stepsInEndlessCall = 10_000;

/** Replays a plan in the instrumented copy. @throws AnswerError if the copy behaves differently from the judged one */
function played({ before, steps }: Plan, counted: JudgedAnswer): readonly CaseStep[] {
  if (steps.some(({ ofNodes = [] }) => ofNodes.length > 0)) return steps.map((step) => playedByNodes(step, counted));
  const first = before[0] ?? steps.find(({ calls }) => calls.length > 0)?.calls[0];
  if (first === undefined) return [];
  const replay = new Replay(first.copy("fresh", counted.place), first);
  for (const call of before) replay.make(call, false);
  return steps.map(({ calls, ...step }) => {
    const seen = calls.map((call) => replay.make(call, true)!);
    const hits = new Map(seen.flatMap((one) => one.hits).map((hit) => [String(hit), hit]));
    const changes = [...step.changes, ...seen.flatMap((one) => one.changes)];
    // A protocol's own variables are its settings.
    const own = calls[0]?.request.kind === "handle" ? [] : (seen[0]?.own ?? []);
    const given = [...own.map(([name, value]) => `${name} = ${value}`), ...step.given];
    // The answer controls these values, so they are truncated before they leave its process.
    return boundedStep({ ...step, hits: [...hits.values()], changes, given }, Infinity);
  });
}

function playedByNodes({ ofNodes = [], ...step }: Planned, counted: JudgedAnswer): CaseStep {
  const seen = ofNodes.map((one) => one.seenIn(counted) as SeenInStep);
  const hits = new Map(seen.flatMap((one) => one.hits).map((hit) => [String(hit), hit]));
  const locals = seen.length === 1 ? seen[0]!.locals.map(([name, value]) => `${name} = ${value}`) : [];
  const printed = ofNodes.flatMap((one) => one.printed);
  return boundedStep(
    { ...step, hits: [...hits.values()], locals: [...new Set(locals)], stateNames: seen[0]?.stateNames, printed },
    Infinity,
  );
}

interface ObservedCall {
  readonly hits: readonly Hit[];
  readonly changes: readonly FieldChange[];
  /** The object's variables before the call. */
  readonly own: Variables;
}

/** Replays calls in the instrumented copy. */
class Replay {
  constructor(
    private readonly copy: Copy,
    private readonly anyCall: Call,
  ) {
    this.grant(stepsInCase);
  }

  /** @throws AnswerError if the result differs from the recorded one */
  make(given: Call, isShown: boolean): ObservedCall | undefined {
    // A case that makes the same object twice gives the second one a negative number.
    const call = { ...given, objectId: Math.abs(given.objectId) };
    const isNew = call.request.kind === "create";
    const before = isShown || isNew ? this.look(isNew ? 0 : call.objectId) : undefined;
    const reply = call.said === "" ? undefined : replyOf(call);
    if (reply?.kind === "fault" && reply.fault === "out of time") this.makeEndless(call);
    else {
      const said = this.copy(call);
      if (reply && said !== call.said && !sameReply(call, { said })) throw new AnswerError("threw", "another result");
    }
    if (before === undefined) return undefined;
    const after = this.look(call.objectId);
    const changes = [...changed(before.own, after.own), ...changed(before.shared, after.shared)];
    return { hits: after.hits.slice(0, hitsMost), changes, own: before.own };
  }

  private makeEndless(call: Call): void {
    this.grant(stepsInEndlessCall + call.asked.length);
    try {
      this.copy(call);
    } catch {
      return this.grant(stepsInCase);
    }
    throw new AnswerError("threw", "this call ends: others had used up the steps");
  }

  private grant(steps: number): void {
    this.copy(this.anyCall, JSON.stringify({ kind: "grant", objectId: 0, name: "", steps }));
  }

  private look(objectId: number): Seen {
    const reply = replyOf({ said: this.copy(this.anyCall, JSON.stringify({ kind: "look", objectId, name: "" })) });
    if (reply.kind !== "value") throw new AnswerError("threw", "the answer cannot be looked at");
    const seen = reply.value as Seen;
    return objectId === 0 ? { ...seen, own: [] } : seen;
  }
}

const lettersShown = 160;

/** The variables that changed. Long values are cut to the part where they first differ. */
function changed(before: Variables, after: Variables): readonly FieldChange[] {
  const old = new Map(before);
  return after.flatMap(([field, value]) => {
    const was = old.get(field);
    if (was === value) return [];
    const isLong = was !== undefined && Math.max(was.length, value.length) > lettersShown;
    const from = isLong ? Math.max(0, firstDifferent(was, value) - lettersShown / 4) : 0;
    const part = (text: string): string =>
      `${from > 0 ? "…" : ""}${text.slice(from, from + lettersShown)}${text.length > from + lettersShown ? "…" : ""}`;
    return [{ field, before: was === undefined ? null : part(was), after: part(value) }];
  });
}
