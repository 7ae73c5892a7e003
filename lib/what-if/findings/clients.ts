/** Identifies a run's clients and compares their results. A client without a history is compared by its messages. */
import { canonical } from "../../model/data";
import { valuesLabel } from "../../draw/space/values";
import { list } from "../../draw/words";
import type { Data, NodeId } from "../../protocol";
import { kindOf } from "../../step";
import { groupsOf, isNoticeable, stoppedIn, times } from "./finding";
import type { Fact, Finding, Side } from "./finding";
import { callsIn, historyIn, operationFindings } from "./operations";

/** The clients, grouped by where their results are found. */
export interface Clients {
  readonly withHistory: readonly NodeId[];
  /** Sequential code that calls others, and that nobody calls. */
  readonly calling: readonly NodeId[];
  readonly sending: readonly NodeId[];
  readonly all: readonly NodeId[];
}

interface Sent {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Data;
  readonly event: number;
}

function messagesIn({ events }: Side, kind: "send" | "deliver"): readonly Sent[] {
  return events.flatMap((one, event) => {
    if (one.kind === "send" && kind === "send") return { from: one.node, to: one.to, message: one.message, event };
    return one.kind === "deliver" && kind === "deliver"
      ? { from: one.from, to: one.node, message: one.message, event }
      : [];
  });
}

export function clientsOf(before: Side, after: Side): Clients {
  const { trace, protocols } = before.run;
  const invoking = new Set(
    [...before.events, ...after.events].flatMap((one) => (one.kind === "invoke" ? one.node : [])),
  );
  const sent = messagesIn(before, "send");
  const openers = groupsOf(sent, ({ from, to }) => canonical([from, to].toSorted())).map(([first]) => first!);
  const isClient = (node: NodeId): boolean => {
    const { role = "" } = before.views.get(node) ?? {};
    if (protocols[node]?.workTimer !== undefined || role === "client" || /^client/i.test(node)) return true;
    // A client starts all its conversations, with other kinds of node, and receives no more messages than it sends.
    const own = openers.filter(({ from, to }) => from === node || to === node);
    const isUnlike = (other: NodeId): boolean => protocols[other]?.name !== protocols[node]?.name || isCalling(node);
    const asks = sent.filter(({ from }) => from === node).length >= sent.filter(({ to }) => to === node).length;
    return invoking.size === 0 && own.length > 0 && asks && own.every(({ from, to }) => from === node && isUnlike(to));
  };
  const isCalling = (node: NodeId): boolean => before.views.get(node)?.fields?.["waits for"] !== undefined;
  const others = trace.nodes.filter((node) => !invoking.has(node) && isClient(node));
  return {
    withHistory: [...invoking],
    calling: others.filter(isCalling),
    sending: others.filter((node) => !isCalling(node)),
    all: [...invoking, ...others],
  };
}

/**
 * Compares the clients' results. Missing replies to a stopped client are expected, and so only a detail. Its history
 * operations are still reported, after the others, since they are users' requests.
 */
export function clientFindings(
  before: Side,
  after: Side,
  { withHistory, calling, sending }: Clients,
): readonly Finding[] {
  const stopped = stoppedIn(before, after);
  const ofThose = (haveStopped: boolean, nodes: readonly NodeId[]): readonly NodeId[] =>
    nodes.filter((node) => stopped.includes(node) === haveStopped);
  const operations = (nodes: readonly NodeId[]): readonly Finding[] =>
    operationFindings(historyIn(before, nodes), historyIn(after, nodes), after, "operation");
  const calls = (haveStopped: boolean): readonly Finding[] =>
    callFindings(before, after, ofThose(haveStopped, calling), ofThose(haveStopped, sending));
  return [
    ...operations(ofThose(false, withHistory)),
    ...calls(false),
    ...operations(ofThose(true, withHistory)),
    ...calls(true).map((one): Finding => ({ ...one, subject: "detail" })),
  ];
}

function callFindings(
  before: Side,
  after: Side,
  calling: readonly NodeId[],
  sending: readonly NodeId[],
): readonly Finding[] {
  const [then, now] = [exchangesOf(before, sending), exchangesOf(after, sending)];
  return [
    ...operationFindings(callsIn(before, calling), callsIn(after, calling), after, "call"),
    ...[...new Set([...then.keys(), ...now.keys()])].flatMap((key) => {
      const nothing = { ...(then.get(key) ?? now.get(key)!), requests: [], replies: [] };
      return new Comparison(then.get(key) ?? nothing, now.get(key) ?? nothing, after).findings();
    }),
  ];
}

/** A message; its text has all its values. */
type Told = Fact & { readonly kind: string };

/** What a client has sent to one node, and received from it. */
interface Exchange {
  readonly client: NodeId;
  readonly server: NodeId;
  readonly requests: Told[];
  readonly replies: Told[];
}

/** A reply from a node that the client has never asked belongs to its first request. */
function exchangesOf(side: Side, clients: readonly NodeId[]): ReadonlyMap<string, Exchange> {
  const exchanges = new Map<string, Exchange>();
  const told = ({ message, event }: Sent): Told => ({
    ...side.fact(event, valuesLabel(message)),
    kind: kindOf(message),
  });
  for (const one of messagesIn(side, "send").filter(({ from }) => clients.includes(from))) {
    const key = canonical([one.from, one.to]);
    if (!exchanges.has(key)) exchanges.set(key, { client: one.from, server: one.to, requests: [], replies: [] });
    exchanges.get(key)!.requests.push(told(one));
  }
  for (const one of messagesIn(side, "deliver").filter(({ to }) => clients.includes(to))) {
    const first = [...exchanges.values()].find(({ client }) => client === one.to);
    (exchanges.get(canonical([one.to, one.from])) ?? first)?.replies.push(told(one));
  }
  return exchanges;
}

const countOf = (messages: readonly Told[], field: "kind" | "text", value: string): number =>
  messages.filter((one) => one[field] === value).length;

/** The first of some messages that the others do not have, or not as often. */
function firstBeyond(messages: readonly Told[], others: readonly Told[]): Told | undefined {
  const left = new Map(groupsOf(others, ({ text }) => text).map((group) => [group[0]!.text, group.length]));
  return messages.find(({ text }) => left.set(text, (left.get(text) ?? 0) - 1).get(text)! < 0);
}

class Comparison {
  /** The first reply that only one of the runs has. */
  private readonly missing: Told | undefined;
  private readonly added: Told | undefined;

  constructor(
    private readonly was: Exchange,
    private readonly is: Exchange,
    private readonly after: Side,
  ) {
    this.missing = firstBeyond(was.replies, is.replies);
    this.added = firstBeyond(is.replies, was.replies);
  }

  findings(): readonly Finding[] {
    const { was, is, missing, added } = this;
    const clause = this.begun() ?? this.repeated() ?? this.unanswered() ?? this.counted() ?? this.replaced();
    if (clause === undefined) return this.delayed();
    const [then, now] = missing || added ? [missing, added] : [was.requests.at(-1), is.requests.at(-1)];
    return [{ subject: "answer", clause, was: then, is: now }];
  }

  private begun(): string | undefined {
    const { client, server, requests } = this.is;
    return this.was.requests.length === 0 ? `${client} now also sends “${requests[0]!.kind}” to ${server}` : undefined;
  }

  private repeated(): string | undefined {
    const { was, is, added } = this;
    if (!added || countOf(was.replies, "text", added.text) !== 1 || added.text === added.kind) return undefined;
    return `“${added.text}” reaches ${is.client} ${times(countOf(is.replies, "text", added.text))} instead of once`;
  }

  /** Reports unanswered requests, but only if most requests originally had a reply. Rarer replies may be refusals. */
  private unanswered(): string | undefined {
    const { was } = this;
    // A kind of message that is new may need no answer.
    const is = {
      ...this.is,
      requests: this.is.requests.filter(({ kind }) => was.requests.some((one) => one.kind === kind)),
    };
    const [before, now] = [was, is].map(({ requests, replies }) => requests.length - replies.length) as [
      number,
      number,
    ];
    if (before < 0 || now < 0 || before > was.requests.length / 3) return undefined;
    const kinds = [...new Set([...was.requests, ...is.requests].map(({ kind }) => `“${kind}”`))];
    const what = (many: boolean): string =>
      `${kinds.length === 1 ? `${list(kinds)} ` : ""}${many ? "requests" : "request"} from ${is.client}`;
    const [asked, answered] = [is.requests.length, is.replies.length];
    if (now > before) {
      const earlier = before === 0 ? "" : ` (before: ${before} of ${was.requests.length})`;
      if (asked === 1) return `the ${what(false)} gets no answer`;
      return `${now} of ${asked} ${what(true)} ${now === 1 ? "gets" : "get"} no answer${earlier}`;
    }
    if (answered === was.replies.length) return undefined;
    if (asked === 0) return `${is.client} no longer asks ${is.server}`;
    const verb = answered === 1 ? "is" : "are";
    return `${answered} ${what(answered !== 1)} ${verb} sent and answered instead of ${was.replies.length}`;
  }

  private counted(): string | undefined {
    const { was, is } = this;
    if (was.replies.length === is.replies.length) return undefined;
    const kind = [...is.replies, ...was.replies]
      .map((one) => one.kind)
      .find((one) => countOf(was.replies, "kind", one) !== countOf(is.replies, "kind", one))!;
    const [before, now] = [countOf(was.replies, "kind", kind), countOf(is.replies, "kind", kind)];
    if (now === 0) return `“${kind}” no longer reaches ${is.client}`;
    return `“${kind}” reaches ${is.client} ${times(now)}${before === 0 ? "" : ` instead of ${times(before)}`}`;
  }

  private replaced(): string | undefined {
    const { missing, added, is } = this;
    return missing && added && `the answer to ${is.client} is “${added.text}” instead of “${missing.text}”`;
  }

  private delayed(): readonly Finding[] {
    const { after } = this;
    const pairs = this.was.replies.map((was, place) => ({ was, is: this.is.replies[place]! }));
    const { was, is } = pairs.findLast((pair) => isNoticeable(pair.was.at, pair.is.at)) ?? {};
    if (!was || !is) return [];
    const clause = `“${is.kind}” reaches ${this.is.client} at ${after.time(is.at)} instead of ${after.time(was.at)}`;
    return [{ subject: "delay", clause, was, is }];
  }
}
