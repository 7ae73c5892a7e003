/** Compares the operations of clients: those of the history, and the calls of sequential code. */
import { canonical } from "../../model/data";
import { count, data, list, operation as called, phrase } from "../../draw/words";
import type { Data, NodeId } from "../../protocol";
import { groupsOf, isNoticeable, named } from "./finding";
import type { Fact, Finding, Side } from "./finding";

interface Operation {
  readonly client: NodeId;
  /** `“get seat”`. */
  readonly name: string;
  readonly begun: Fact;
  /** Its text is `returns Ben`, or `is acknowledged`. */
  answer?: Fact & { readonly result: Data };
}

/** Operations keyed by client, request, and the number of earlier identical requests. */
export class Operations extends Map<string, Operation> {
  private readonly asked = new Map<string, number>();

  begin(side: Side, event: number, client: NodeId, what: Data, words: string): Operation {
    const key = canonical([client, what]);
    const nth = (this.asked.get(key) ?? 0) + 1;
    const name = `“${words}”`;
    const operation = { client, name, begun: side.fact(event, `${client} begins ${name}`) };
    this.asked.set(key, nth);
    this.set(`${nth} ${key}`, operation);
    return operation;
  }
}

function answer(side: Side, event: number, operation: Operation, result: Data): void {
  const isWrite = result === null && !/^“(?:\S+\.)?(?:get|read|load)\b/.test(operation.name);
  operation.answer ??= { ...side.fact(event, isWrite ? "is acknowledged" : `returns ${valueOf(result)}`), result };
}

const valueOf = (result: Data): string => (result === null ? "nothing" : phrase(result, 40));

export function historyIn(side: Side, clients: readonly NodeId[]): Operations {
  const operations = new Operations();
  const byNumber = new Map<number, Operation>();
  for (const [event, one] of side.events.entries()) {
    if ((one.kind !== "invoke" && one.kind !== "complete") || !clients.includes(one.node)) continue;
    if (one.kind === "complete") answer(side, event, byNumber.get(one.op)!, one.result);
    if (one.kind !== "invoke") continue;
    const words = called(one.operation, 30).replace(/^\{(.*)\}$/, "$1");
    byNumber.set(one.op, operations.begin(side, event, one.node, one.operation, words));
  }
  return operations;
}

type Fields = { readonly [field: string]: Data };

/** A call that is sent again keeps its `id`, and its reply has the same. */
export function callsIn(side: Side, callers: readonly NodeId[]): Operations {
  const operations = new Operations();
  const byId = new Map<string, Operation>();
  for (const [event, one] of side.events.entries()) {
    if ((one.kind !== "send" && one.kind !== "deliver") || !callers.includes(one.node)) continue;
    const { id, ...message } = one.message as Fields;
    if (id === undefined) continue;
    const key = canonical([one.node, id]);
    const known = byId.get(key);
    if (one.kind === "deliver") {
      if (known) answer(side, event, known, message["result"] ?? null);
    } else if (!known) {
      const words = `${one.to}.${data(message["kind"])}`;
      byId.set(key, operations.begin(side, event, one.node, [one.to, message], words));
    }
  }
  return operations;
}

interface Pair {
  readonly was: Operation | undefined;
  readonly is: Operation | undefined;
  /** Either of the two. */
  readonly any: Operation;
}

const whose = ({ client, name }: Operation): string => `${client}'s ${name}`;

const factOf = (operation: Operation | undefined): Fact | undefined =>
  operation?.answer ? { ...operation.answer, text: `${whose(operation)} ${operation.answer.text}` } : operation?.begun;

function finding(clause: string, { was, is }: Pair, subject: Finding["subject"] = "answer"): Finding {
  return { subject, clause, was: factOf(was), is: factOf(is) };
}

/** `Ann's “write x” and Ben's “read”`; of more, how many they are. */
function together(pairs: readonly Pair[], noun: string): string {
  const names = pairs.map(({ any }) => whose(any));
  if (pairs.length <= 2 && names[0] !== names[1]) return list(names);
  return `${count(pairs.length, noun)} of ${named([...new Set(pairs.map(({ any }) => any.client))])}`;
}

/** @param noun the word for one operation in the text */
export function operationFindings(then: Operations, now: Operations, after: Side, noun: string): readonly Finding[] {
  const pairs = [...new Set([...now.keys(), ...then.keys()])].map((key): Pair => {
    const [was, is] = [then.get(key), now.get(key)];
    return { was, is, any: (is ?? was)! };
  });
  const said = (chosen: readonly Pair[], one: string, many: string): readonly Finding[] =>
    chosen.length === 0 ? [] : [finding(`${together(chosen, noun)} ${chosen.length === 1 ? one : many}`, chosen[0]!)];
  const soFar = after.until === Infinity ? "" : ` by ${after.time(after.until)}`;
  const unanswered = pairs.filter(({ was, is }) => is && !is.answer && (!was || was.answer));
  const gained = pairs.filter(({ was, is }) => is?.answer && was && !was.answer);
  const added = pairs.filter(({ was, is }) => is?.answer && !was);
  const omitted = pairs.filter(({ was, is }) => was && !is);
  const both = pairs.filter(({ was, is }) => was?.answer && is?.answer);
  const others = both.filter(({ was, is }) => canonical(was!.answer!.result) !== canonical(is!.answer!.result));
  return [
    ...said(unanswered, `gets no answer${soFar}`, `get no answer${soFar}`),
    ...said(gained, gained[0]?.is!.answer!.text.replace(/^(is )?/, "$1now ") ?? "", "are now answered").map(
      (one): Finding => ({ ...one, isGain: true }),
    ),
    ...otherResults(others, noun),
    ...said(omitted, `is not even sent${soFar}`, `are not even sent${soFar}`),
    ...said(added, "is new, and is answered", "are new, and are answered"),
    ...slowest(both, after),
  ];
}

function otherResults(pairs: readonly Pair[], noun: string): readonly Finding[] {
  return groupsOf(pairs, ({ any }) => any.client).map(([first, ...more]) => {
    const [was, is] = [first!.was!, first!.is!].map(({ answer: given }) => valueOf(given!.result));
    const rest = more.length === 0 ? "" : ` (${count(more.length, `later ${noun}`)} also with another result)`;
    return finding(`${whose(first!.any)} returns ${is} instead of ${was}${rest}`, first!);
  });
}

const durationOf = (operation: Operation | undefined): number => operation!.answer!.at - operation!.begun.at;

/** The operation whose duration has changed most. */
function slowest(pairs: readonly Pair[], after: Side): readonly Finding[] {
  const change = ({ was, is }: Pair): number => Math.abs(durationOf(is) - durationOf(was));
  return pairs
    .filter(({ was, is }) => isNoticeable(durationOf(was), durationOf(is)))
    .toSorted((one, other) => change(other) - change(one))
    .slice(0, 1)
    .map((pair) => {
      const [was, is] = [pair.was, pair.is].map((operation) => after.time(durationOf(operation)));
      return finding(`${whose(pair.any)} takes ${is} instead of ${was}`, pair, "delay");
    });
}
