/** One step as a frame: what arrived, and what the node changed, saved and sent. */
import { sameData } from "../../model/data";
import type { Data } from "../../protocol";
import { kindOf } from "../../step";
import type { Effect } from "../../step";
import { counted } from "../../text/plural";
import { briefData, briefMessage } from "../../trace/brief";
import { differences } from "../../trace/diff";
import type { Trace, TraceEvent } from "../../trace/trace";
import type { StoryAction, StoryFrame } from "../evidence";
import { truncate } from "../../text/truncate";
import type { RunStep } from "./steps";
import { fieldsOf } from "./story";
import type { LabNote, LabStory } from "./story";

/** How many characters a frame spends on the message, on changes of the state, and on each message that it sends. */
const widths = {
  brief: { message: 72, changes: 64, sent: 0 },
  repeating: { message: 72, changes: 64, sent: 60 },
  full: { message: 180, changes: 400, sent: 100 },
};
const effectsMax = 5;

export class Frames {
  private readonly abbreviations = new WeakMap<object, Data>();
  private readonly places: ReadonlyMap<TraceEvent, number>;

  constructor(
    trace: Trace,
    private readonly steps: readonly RunStep[],
    private readonly story: LabStory,
    private readonly showsTimes = trace.time === "ms",
  ) {
    this.places = new Map(trace.events.map((event, place) => [event, place]));
  }

  /** The index of the step's first event in the trace. */
  eventOf(step: RunStep): number {
    return this.places.get(step.first) ?? 0;
  }

  of(step: RunStep, notes: readonly LabNote[], detail: keyof typeof widths): StoryFrame {
    const { number, node, first, error, isAtServer } = step;
    const [event, width] = [this.eventOf(step), widths[detail]];
    const message = briefMessage(this.abbreviated(step.message), width.message)
      .slice(kindOf(step.message).length)
      .trim();
    const clock = "clockMs" in first && isAtServer ? [this.clockText(step)] : [];
    const when = [...(this.showsTimes && first.at > 0 ? [`${Math.round(first.at)} ms`] : []), ...clock].join(", ");
    // At a restart, what the node has lost is the evidence.
    const room = step.kind === "start" ? 2 * width.changes : width.changes;
    const isExplained = notes.length > 0 && !isAtServer;
    const own = [
      ...(isExplained
        ? []
        : changesOf(
            { ...step, before: this.abbreviated(step.before), after: this.abbreviated(step.after) },
            event,
            room,
            notes,
          )),
      ...effectsOf(step, event, isAtServer ? width.sent : 60, notes),
      ...(error ? [{ kind: "error", text: "fails", origin: [event, "error"] } as const] : []),
    ];
    return {
      step: number,
      event,
      node,
      title: titleOf(step),
      ...(step.message !== null && message !== "" && { message }),
      ...(when !== "" && { when }),
      actions: this.withOrigins(step, notes, own),
      cells: detail === "brief" ? (this.story.columns ?? []).map(({ cell }) => cell(step)) : [],
    };
  }

  /** Applies the story's abbreviations. Results are cached, because changes are detected by object identity. */
  abbreviated(data: Data): Data {
    const { abbreviate } = this.story;
    if (abbreviate === undefined || typeof data !== "object" || data === null) return data;
    if (!this.abbreviations.has(data)) {
      const parts = Object.entries(data).map(([field, part]) => [field, this.abbreviated(part)] as const);
      const whole = Array.isArray(data) ? parts.map(([, part]) => part) : Object.fromEntries(parts);
      this.abbreviations.set(data, abbreviate(data) ?? whole);
    }
    return this.abbreviations.get(data)!;
  }

  /** Formats a step's clock reading, with the earlier reading if the clock was set back. */
  private clockText(step: RunStep): string {
    const clockOf = ({ first }: RunStep): number => ("clockMs" in first ? first.clockMs! : -Infinity);
    const earlier = this.steps.findLast(
      (one) => one.node === step.node && one.first.at < step.first.at && clockOf(one) > -Infinity,
    );
    const text = `its clock shows ${Math.round(clockOf(step))}`;
    if (earlier === undefined || clockOf(earlier) < clockOf(step)) return text;
    return `${text}; it already showed ${Math.round(clockOf(earlier))} in step ${earlier.number}`;
  }

  private withOrigins(step: RunStep, notes: readonly LabNote[], own: readonly StoryAction[]): readonly StoryAction[] {
    const noted = notes.map(({ text, sent, field }): StoryAction => {
      const what = sent ? `effect ${step.effects.indexOf(sent as Effect)}` : field;
      return { kind: "note", text, ...(what !== undefined && { origin: [this.eventOf(step), what] }) };
    });
    if (step.isAtServer) return [...noted, ...own];
    const origin = this.requestOf(step);
    return [...noted, ...own].map(({ kind, text }, place) => ({
      kind,
      text,
      ...(place === 0 && origin && { origin }),
    }));
  }

  /**
   * The server's effect that sent the step's message. Sequential code retries a call without running the learner's line
   * again.
   */
  private requestOf({ sentIn, node, message }: RunStep): StoryAction["origin"] {
    if (!sentIn?.isAtServer) return undefined;
    const isIt = (effect: Effect): boolean =>
      effect.kind === "send" && effect.to === node && sameData(effect.message, message);
    const mayBeRetry = sentIn.kind === "timer" && "id" in fieldsOf(message);
    const sender =
      (mayBeRetry && this.steps.find((one) => one.node === sentIn.node && one.effects.some(isIt))) || sentIn;
    return [this.eventOf(sender), `effect ${sender.effects.findIndex(isIt)}`];
  }
}

function titleOf({ first, node, from, message, sentIn, number, arrival }: RunStep): string {
  if (first.kind === "start") return `${node} ${number === 0 ? "starts" : "restarts after a crash"}`;
  if (first.kind === "timer") return `${node}'s timer ${first.timer} fires`;
  if (first.kind === "crash") return `${node} crashes`;
  const what = `${kindOf(message).slice(0, 40)} from ${from}`;
  if (first.kind !== "deliver") return `${what} to ${node} is ${first.kind === "lose" ? "lost" : "duplicated"}`;
  const isOld = sentIn !== undefined && (arrival !== undefined || (sentIn.isAtServer && sentIn.number < number - 1));
  return `${node} gets ${what}${arrival === "again" ? " again" : ""}${isOld ? `, sent in step ${sentIn.number}` : ""}`;
}

/** Whether a number falls, a list loses items, or a value is removed. */
export function goesBack(before: Data | undefined, after: Data | undefined): boolean {
  if (before === after || before === undefined || before === null) return false;
  if (after === undefined || after === null) return true;
  if (typeof before === "number" && typeof after === "number") return after < before;
  if (typeof before !== "object" || typeof after !== "object") return false;
  return Object.entries(before).some(([field, part]) => goesBack(part, (after as { [field: string]: Data })[field]));
}

/**
 * A step's state changes: first saved fields that a restart changes, then values that decrease, then short ones. A
 * field that a note covers is left out.
 */
function changesOf(step: RunStep, event: number, width: number, notes: readonly LabNote[]): readonly StoryAction[] {
  if (step.number === 0) return [];
  const [old, now] = [fieldsOf(step.before), fieldsOf(step.after)];
  const saved = fieldsOf(step.first.kind === "start" ? step.first.saved : null);
  const changes = Object.keys({ ...old, ...now })
    .filter(
      (field) =>
        old[field] !== now[field] && !notes.some((note) => note.field?.replace(/[+-]$/, "") === `state.${field}`),
    )
    .map((field) => {
      const text = changeText(field, old[field], now[field], Math.max(48, width / 2));
      return {
        field,
        text,
        rank: text.length - (goesBack(old[field], now[field]) ? 100 : 0) - (field in saved ? 300 : 0),
      };
    })
    .toSorted((one, other) => one.rank - other.rank);
  let left = width;
  const shown = changes.filter(({ text }, place) => (left -= text.length + 4) >= 0 || place === 0);
  const rest = changes.length - shown.length;
  return [
    ...shown.map(({ field, text }): StoryAction => ({ kind: "change", text, origin: [event, `state.${field}`] })),
    ...(rest > 0 ? [{ kind: "change", text: counted(rest, "more change") } as const] : []),
  ];
}

function changeText(field: string, before: Data | undefined, after: Data | undefined, width: number): string {
  const all = differences(before, after, field);
  if (all.join(", ").length <= width) return all.join(", ");
  if (Array.isArray(before) && Array.isArray(after) && before.length !== after.length) {
    return `${field}.length ${before.length} → ${after.length}`;
  }
  return `${field} = ${briefData(after ?? null, width)}`;
}

/** @param width of a message; with 0, only its kind is given, and timers are left out */
function effectsOf(step: RunStep, event: number, width: number, notes: readonly LabNote[]): readonly StoryAction[] {
  const { effects, effectsKept = Infinity } = step;
  const actions: StoryAction[] = [];
  const receivers = new Map<string, number>();
  let lastSent: string | undefined;
  for (const [place, effect] of effects.slice(0, effectsKept).entries()) {
    const origin = [event, `effect ${place}`] as const;
    if (effect.kind === "send" && !notes.some(({ sent }) => sent === effect)) {
      const what = width === 0 ? labelOf(effect.message) : briefMessage(effect.message, width);
      const same = what === lastSent && actions.at(-1)!.kind === "send" ? actions.pop() : undefined;
      if (!same) receivers.clear();
      receivers.set(effect.to, (receivers.get(effect.to) ?? 0) + 1);
      const names = [...receivers].map(([to, times]) => (times === 1 ? to : `${to} ${times} times`));
      const text = `sends ${what} to ${names.join(", ")}`;
      actions.push({ kind: "send", origin, ...same, text: truncate(text, width + 60) });
      lastSent = what;
    } else if (effect.kind === "save" && step.isAtServer) {
      if (actions.at(-1)?.kind === "save") actions.pop();
      const isShort = JSON.stringify(effect.saved).length <= 24;
      actions.push({ kind: "save", text: isShort ? `saves ${briefData(effect.saved, 40)}` : "saves", origin });
    } else if ("timer" in effect && width > 0 && step.isAtServer) {
      const text = `${effect.kind === "setTimer" ? "sets" : "cancels"} timer ${effect.timer}`;
      actions.push({ kind: "timer", text, origin });
    }
  }
  if (actions.length > effectsMax + 1)
    actions.push({ kind: "send", text: `${actions.splice(effectsMax).length} more effects` });
  return effectsKept === Infinity ? actions : [...actions, crashOf(effects, effectsKept, event)];
}

/** A message's kind. Every reply of sequential code has the kind `ok`, so its result is added. */
function labelOf(message: Data): string {
  const { kind, result } = fieldsOf(message);
  return kind === "ok" && result !== undefined ? `ok result=${briefData(result, 32)}` : kindOf(message).slice(0, 40);
}

function crashOf(effects: readonly Effect[], kept: number, event: number): StoryAction {
  const place = effects.findIndex(({ kind }, at) => at >= kept && (kind === "save" || kind === "send"));
  const lost = effects[place];
  if (lost === undefined) return { kind: "crash", text: "crashes" };
  const what = lost.kind === "send" ? `sends ${labelOf(lost.message)} to ${lost.to}` : "saves";
  return { kind: "crash", text: `crashes before it ${what}`, origin: [event, `effect ${place}`] };
}
