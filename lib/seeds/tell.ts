/** Formats the moves of an exactly scheduled run, in the same wording as the checker. */
import { sameData } from "../model/data";
import type { Data } from "../protocol";
import { ownFields } from "../sequential/own-fields";
import { dataText, messageText } from "../trace/text";
import type { TraceEvent } from "../trace/trace";

/** A move's description: its event, and the effects of the handler. */
export interface Told {
  readonly event: string;
  readonly effects: readonly string[];
}

/** How the values in a move are written. */
export interface Wording {
  received(message: Data): string;
  sent(message: Data): string;
  saved(saved: Data): string;
}

const inFull: Wording = { received: messageText, sent: messageText, saved: (saved) => dataText(ownFields(saved)) };

/** @param events the events that the move adds to the trace */
export function tellMove(events: readonly TraceEvent[], wording: Wording = inFull): Told {
  const parts: string[] = [];
  for (const [place, one] of events.entries()) {
    const before = events[place - 1];
    // A message that goes to several nodes is mentioned once.
    if (one.kind === "send" && before?.kind === "send" && sameData(one.message, before.message)) {
      parts.push(`${parts.pop()} and ${one.to}`);
      continue;
    }
    // Only the last of consecutive saves is shown.
    if (isPlainSave(one) && isPlainSave(events[place + 1])) continue;
    const said = sayEvent(one, place === 0, wording);
    if (said !== undefined) parts.push(said);
  }
  const [event = "nothing visible happens", ...effects] = parts;
  return { event, effects };
}

const isPlainSave = (event: TraceEvent | undefined): boolean => event?.kind === "save" && event.fate === undefined;

function sayEvent(event: TraceEvent, isFirst: boolean, wording: Wording): string | undefined {
  switch (event.kind) {
    case "start":
      return `${event.node} restarts`;
    case "timer":
      return `${event.node}'s timer ${event.timer} fires`;
    case "deliver":
      return `${event.node} receives ${wording.received(event.message)} from ${event.from}`;
    case "send":
      return `${isFirst ? `${event.node} ` : ""}sends ${wording.sent(event.message)} to ${event.to}`;
    case "lose":
      return `${wording.received(event.message)} from ${event.from} to ${event.to} is lost`;
    case "duplicate":
      return `a copy of a message from ${event.from} to ${event.to} is on its way`;
    case "corrupt":
      return `a message from ${event.from} to ${event.to} is corrupted on its way`;
    case "save":
      if (event.fate !== undefined) return event.saved === null ? "loses its saved data" : "loses its last save";
      return `saves ${wording.saved(event.saved)}`;
    case "crash":
      return isFirst ? `${event.node} crashes` : "and crashes before it can do more";
    case "invoke":
      return `${isFirst ? `${event.node} ` : ""}calls ${dataText(event.operation)}`;
    case "complete":
      return `gets the result ${dataText(event.result)}`;
    default:
      return undefined;
  }
}
