/**
 * How two futures differ, in sentences and in the order in which it matters to the users of the system: which property
 * fails or holds now, what clients got, who leads and what was decided, what the nodes hold in the end, and what only
 * took longer. Each kind has its file in `findings/`.
 */
import type { Traced } from "../trace/replay";
import { clientFindings, clientsOf } from "./findings/clients";
import { Side, stoppedIn, subjects } from "./findings/finding";
import type { Fact, Finding } from "./findings/finding";
import { propertyFindings } from "./findings/properties";
import { decisionFindings, leaderFindings } from "./findings/protocol-events";
import { messageFindings, stateFindings } from "./findings/states";
import type { Difference } from "./messages";

interface Telling {
  /** The words with which the first sentence begins. */
  readonly opening?: string;
  /** Whether only properties, answers and the protocol's own events are reported. */
  readonly onlyNews?: boolean;
}

/**
 * The differences between two runs; empty if there are none. The first is a summary of the most important ones, and
 * says so if clients notice nothing.
 */
export function differencesBetween(
  original: Traced,
  changed: Traced,
  { opening = "", onlyNews = false }: Telling = {},
): readonly Difference[] {
  // Step numbers are not comparable between two runs that count steps.
  const isTimed = changed.trace.time === "ms";
  const until = isTimed ? Math.min(stopOf(original), stopOf(changed)) : Infinity;
  const isComparable = ({ subject, was, isGain }: Finding): boolean => {
    if (isTimed || subject === "property") return true;
    if (subject === "delay" || stopOf(changed) < Infinity) return false;
    // Events after the point where the original failed cannot be attributed to the change.
    return (was !== undefined && !isGain) || stopOf(original) === Infinity;
  };
  const isTold = (one: Finding): boolean =>
    isComparable(one) && (!onlyNews || subjects.indexOf(one.subject) <= subjects.indexOf("protocol"));
  const [before, after] = [new Side(original, until), new Side(changed, until)];
  const clients = clientsOf(before, after);
  const decisions = decisionFindings(before, after, clients.all);
  const answers = clientFindings(before, after, clients);
  const found = [
    ...propertyFindings(before, after),
    ...decisions.filter(({ subject }) => subject === "answer"),
    ...answers,
    ...leaderFindings(before, after),
    ...decisions.filter(({ subject }) => subject !== "answer"),
    ...stateFindings(before, after, clients),
  ]
    .filter(isTold)
    .toSorted((one, other) => subjects.indexOf(one.subject) - subjects.indexOf(other.subject));
  const findings = found.length > 0 ? found : messageFindings(before, after).filter(isTold);
  if (findings.length === 0) return [];
  const first = leadingOf(findings, isTimed);
  const same =
    clients.all.length > 0 && !answers.some(({ subject }) => subject === "detail")
      ? "clients get the same answers"
      : stoppedIn(before, after).length > 0
        ? "the other nodes reach the same result"
        : "the result is the same";
  const summary = { ...findings[0]!, clause: opening + summaryOf(first, `${same} as before`) };
  const parting = partingOf(original, changed);
  return [summary, ...findings.filter((one) => !first.includes(one))].map((one) => differenceOf(one, after, parting));
}

/** The first event that the runs do not share, and the earlier of its two times. */
function partingOf({ trace: one }: Traced, { trace: other }: Traced): Omit<Fact, "text"> {
  const found = other.events.findIndex((event, place) => JSON.stringify(event) !== JSON.stringify(one.events[place]));
  const event = found < 0 ? other.events.length : found;
  const times = [one, other].flatMap(({ events }) => events[event]?.at ?? []);
  return { event, at: times.length > 0 ? Math.min(...times) : other.events.at(-1)!.at };
}

/** When a failure ended a run. What the other run does after that cannot be compared. */
function stopOf({ trace: { events } }: Traced): number {
  return events.find(({ kind }) => kind === "violation" || kind === "fail")?.at ?? Infinity;
}

/** The length limit of the summary sentence, in characters. */
const lettersMost = 190;

/** How many findings of a subject the first sentence may have, and how many others may stand before them. */
const room = {
  property: { most: 1, after: 0 },
  answer: { most: 2, after: 2 },
  protocol: { most: 2, after: 2 },
  state: { most: 2, after: 1 },
  delay: { most: 1, after: 1 },
  detail: { most: 0, after: 0 },
} as const;

/** The findings for the first sentence. If the continuation is not drawn, decisions may accompany a property. */
function leadingOf(findings: readonly Finding[], isDrawn: boolean): readonly Finding[] {
  const chosen: Finding[] = [];
  for (const next of findings) {
    const { most, after } = room[next.subject];
    const countOf = (subject: Finding["subject"]): number => chosen.filter((one) => one.subject === subject).length;
    const isAside = countOf("property") > 0 && next.subject !== "answer" && (isDrawn || next.subject !== "protocol");
    if (countOf(next.subject) >= most || chosen.length > after || isAside) continue;
    const letters = [...chosen, next].reduce((sum, { clause }) => sum + clause.length, 0);
    if (letters > lettersMost && chosen.length > countOf("property")) break;
    chosen.push(next);
  }
  return chosen;
}

/** @param same the text to use if nothing has changed for the users */
function summaryOf(findings: readonly Finding[], same: string): string {
  const [first, ...others] = findings;
  if (!first) return same;
  // `C ends with …, and with …`
  const opening = /^.*? ends? (?=with )/.exec(first.clause)?.[0];
  const said = [
    first.clause,
    ...others.map(({ clause }) => (opening && clause.startsWith(opening) ? clause.slice(opening.length) : clause)),
  ];
  const joined = said.length === 1 ? said[0]! : `${said.slice(0, -1).join(", ")}, and ${said.at(-1)!}`;
  const isNews = first.subject === "property" || first.subject === "answer";
  return isNews || (first.subject !== "delay" && !same.startsWith("clients")) ? joined : `${same}, but ${joined}`;
}

function differenceOf({ subject, clause, was, is }: Finding, after: Side, parting: Omit<Fact, "text">): Difference {
  const dated = (fact: Fact | undefined): string | undefined => fact && `${fact.text} at ${after.time(fact.at)}`;
  // Do not capitalise a node's name.
  const isName = after.run.trace.nodes.includes(/^[^ ,']*/.exec(clause)![0]);
  // An event in the runs' common prefix cannot show a difference.
  const seen = [is, was].find((fact) => fact && fact.event >= parting.event);
  const event = seen?.event ?? Math.min(parting.event, after.run.trace.events.length - 1);
  return {
    at: (seen ?? parting).at,
    text: `${isName ? clause : clause[0]!.toUpperCase() + clause.slice(1)}.`,
    changed: dated(is),
    original: dated(was),
    where: { run: seen && seen !== is ? "before" : "after", event },
    ...(subject === "property" && is ? { isFailure: true } : {}),
  };
}
