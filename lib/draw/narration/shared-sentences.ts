/** `tell`: the sentences that narrators share, for faults, and for the calls and timeouts of sequential code. */
import type { NodeId } from "../../base/protocol";
import type { CutEvent } from "../../base/trace/trace";
import { headlineOf } from "../player/log";
import { list as joined } from "../words";
import type { NarratedMessage, NarratedMoment, NarratedStep, Sentence } from "./narrator";

/** The shared sentences read no states, so they take the steps of any run. */
type Moment = Omit<NarratedMoment, "states" | "saved">;
type Step = Omit<NarratedStep, "before" | "after"> & { readonly before: Moment; readonly after: Moment };

/** Names each item once, with the verb that agrees: `list(["A", "B"], "has", "have")` is `A and B have`. */
function list(items: readonly string[], singular = "", plural = singular): string {
  const distinct = [...new Set(items)];
  return `${joined(distinct)} ${distinct.length === 1 ? singular : plural}`.trim();
}

/** The sentence for a cut or its repair. */
function cut({ kind, links, groups, at }: CutEvent, { name, isCut }: Moment): Sentence {
  const side = (end: 0 | 1): readonly NodeId[] => [...new Set(links.map((link) => link[end]))];
  const sides = groups ?? [side(0), side(1)];
  const [smaller, ...larger] = sides.toSorted((a, b) => a.length - b.length).map((nodes) => list(nodes.map(name)));
  // A cut in both directions is two events, and the second one's sentence stands for both.
  const topic = `${kind} ${at} ${sides.map(String).toSorted().join(" ")}`;
  const isBothWays = links.every(([from, to]) => isCut(to, from) === (kind === "cut"));
  if (kind === "heal" && links.some((link) => isCut(...link)))
    return { text: "One cut is repaired, but another still blocks some of its links.", topic };
  if (kind === "cut" && isBothWays && sides.flat().length === 2)
    return { text: `The link between ${list(sides.flat().toSorted().map(name))} is cut.`, topic };
  const text =
    groups || isBothWays
      ? kind === "cut"
        ? `The network is cut: it separates ${smaller} from ${larger.join(", and from ")}.`
        : `The network is repaired: ${smaller} can reach ${larger.join(", and ")} again.`
      : `Messages from ${list(side(0).map(name))} to ${list(side(1).map(name))} ${kind === "cut" ? "no longer get through" : "get through again"}.`;
  return { text, topic };
}

/** A lost message, with the reason if the run shows one. */
function loss({ event, lost, after: { name, label } }: Step): Sentence | undefined {
  if (event.kind !== "lose" || !lost) return undefined;
  const reason = { cut: ": the link is cut", down: `: ${name(lost.to)} is down`, loss: "", drop: "" }[event.why];
  const text = `The message “${label(lost)}” from ${name(lost.from)} to ${name(lost.to)} is lost${reason}.`;
  return { text, once: reason === "" ? undefined : text };
}

/** A crash, restart, pause, cut, repair, dropped message or failure. It is told unless the narrator says otherwise. */
function fault(step: Step): Sentence | undefined {
  const { event, after, isStart } = step;
  const who = after.name(step.node);
  switch (event.kind) {
    case "crash":
      return { text: `${who} crashes.` };
    case "start":
      return isStart ? undefined : { text: `${who} ${step.before.isDown(step.node) ? "restarts" : "starts"}.` };
    case "pause":
    case "resume":
      return { text: `${who} ${event.kind}s.` };
    case "cut":
    case "heal":
      return cut(event, after);
    case "lose":
      return event.why === "drop" ? loss(step) : undefined;
    case "condition":
      if (event.jumpMs === undefined) return { text: `${who}: ${event.what}.` };
      return { text: `${who}'s clock jumps ${Math.abs(event.jumpMs)} ms ${event.jumpMs < 0 ? "back" : "ahead"}.` };
    case "fail":
    case "violation":
      return { text: `The run stops here: ${headlineOf(event).replace(/\.$/, "")}.` };
    default:
      return undefined;
  }
}

/** Messages with their receivers: `“put” to A and B`. */
export function addressed(messages: readonly NarratedMessage[], { name, label }: Moment): string {
  const receiversOf = (text: string): string[] =>
    messages.filter((one) => label(one) === text).map(({ to }) => name(to));
  return [...new Set(messages.map(label))].map((text) => `“${text}” to ${list(receiversOf(text))}`).join(", and ");
}

/** A sequential node gives up on calls, or repeats one, because a timer has run out. */
function timeout({ event, node, before, after, sent, fired }: Step): Sentence | undefined {
  if (event.kind !== "timer") return undefined;
  const isRetry = event.timer.startsWith("retry");
  const calls = before
    .calls(node)
    .filter((one) => (isRetry ? one.message.id === sent[0]?.message.id : !after.calls(node).includes(one)));
  if (calls.length === 0) return undefined;
  const waitedMs = Math.round(event.at - Math.max(...calls.map(({ at }) => at)));
  // The steps of the model checker take no time, and only a simulation knows its timers.
  const duration = fired ? ` for ${waitedMs} ms` : "";
  const silence = `${after.name(node)} has had no answer from ${list(calls.map(({ to }) => after.name(to)))}${duration}`;
  if (isRetry)
    return { text: `${silence}, so it sends “${after.label(calls[0]!)}” again.`, once: `retry ${calls[0]!.id}` };
  const then = sent.length > 0 ? ` and sends ${addressed(sent, after)}` : "";
  return { text: `${silence}, so it stops waiting${then}.`, messages: [...calls, ...sent] };
}

/** What a node receives and sends in a step, or its timeout. */
function call(step: Step): Sentence | undefined {
  const { received, sent, after } = step;
  const { name, label } = after;
  if (!received) {
    const senders = [...new Set(sent.map(({ from }) => from))];
    const sentBy = (node: NodeId): string =>
      addressed(
        sent.filter(({ from }) => from === node),
        after,
      );
    const text = senders.map((node) => `${name(node)} sends ${sentBy(node)}`).join("; ");
    return timeout(step) ?? (text === "" ? undefined : { text: `${text}.` });
  }
  const gets = `${name(received.to)} gets “${label(received)}” from ${name(received.from)}`;
  if (sent.length === 0) return { text: `${gets}.` };
  const isAnswer = sent.length === 1 && sent[0]!.to === received.from && sent[0]!.request?.id === received.message?.id;
  return { text: `${gets}, and ${isAnswer ? `answers “${label(sent[0]!)}”` : `sends ${addressed(sent, after)}`}.` };
}

/** Why two nodes cannot exchange messages: `B is down.` Undefined if they can. */
function obstacle({ isDown, isPaused, isCut, name }: Moment, from: NodeId, to: NodeId): string | undefined {
  const stopped = [from, to].find((node) => isDown(node) || isPaused(node));
  if (stopped !== undefined) return capitalised(`${name(stopped)} is ${isDown(stopped) ? "down" : "paused"}.`);
  const there = isCut(from, to);
  const back = isCut(to, from);
  if (there && back) return `The link between ${name(from)} and ${name(to)} is cut.`;
  return there || back ? `The link from ${name(there ? from : to)} to ${name(there ? to : from)} is cut.` : undefined;
}

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

const waitsFor = ({ calls, name }: Moment, node: NodeId): string =>
  capitalised(`${name(node)} still waits for an answer from ${list(calls(node).map(({ to }) => name(to)))}.`);

/** For an ending: the sequential nodes that still wait for an answer, and what is in their way. Empty if there are none. */
function waiting(moment: Moment): string {
  const callers = moment.nodes.filter((node) => moment.calls(node).length > 0);
  const reasons = callers.flatMap(moment.calls).flatMap(({ from, to }) => obstacle(moment, from, to) ?? []);
  return [...callers.map((node) => waitsFor(moment, node)), ...new Set(reasons)].join(" ");
}

/**
 * Whether a call cannot be answered: it meets an `obstacle`, or its receiver waits only for calls that are stuck.
 * @param callers the nodes that wait for this call. A call back to one of them counts as stuck.
 */
function isStuck(moment: Moment, { from, to }: NarratedMessage, callers: readonly NodeId[] = []): boolean {
  if (callers.includes(to) || obstacle(moment, from, to)) return true;
  const onward = moment.calls(to);
  return onward.length > 0 && onward.every((next) => isStuck(moment, next, [...callers, from]));
}

/**
 * A narrator's `pending` for sequential code. The run has not settled while it has a call that can be answered, a timer
 * that is no retry, or a message in flight that can change something.
 */
function pending(moment: Moment): string | undefined {
  const { nodes, calls, timers, name, label, isPaused } = moment;
  const caller = nodes.find((node) => calls(node).some((one) => !isStuck(moment, one)));
  if (caller !== undefined) return waitsFor(moment, caller);
  const sleeper = nodes.find(
    (node) => !isPaused(node) && timers(node).some((timer) => !timer.name.startsWith("retry")),
  );
  if (sleeper !== undefined) return `${name(sleeper)} still waits for a timer.`;
  // A message changes nothing if it repeats a call that has already arrived, or if its receiver is down.
  const isFutile = ({ from, to, message }: NarratedMessage): boolean =>
    calls(from).some(
      (open) => open.message.id === message?.id && moment.delivered().some(({ id }) => id === open.id),
    ) || moment.isDown(to);
  const travelling = moment.underway().find((one) => !isPaused(one.to) && !isFutile(one));
  return travelling && `The message “${label(travelling)}” is still on its way to ${name(travelling.to)}.`;
}

/**
 * Sentences for any narrator. Each gives undefined for a step that it is not about.
 * @example
 * tell.list(["A", "B"], "has voted", "have voted"); // → "A and B have voted"
 */
export const tell = { fault, loss, timeout, call, waiting, pending, obstacle, list };
