/** Compares the nodes' final states and the peak lengths of their lists; if these are equal, single messages. */
import { canonical, ownField, sameData } from "../../model/data";
import { brief, count, data, spaced } from "../../draw/words";
import type { Data, NodeId } from "../../protocol";
import { isService } from "../../sequential/service";
import { groupsOf, isNoticeable, named } from "./finding";
import type { Fact, Finding, Side } from "./finding";
import type { Clients } from "./clients";

/** The last value of a field, since when it has it, and the most items that it ever had. */
type Held = Fact & { readonly node: NodeId; readonly field: string; readonly value: Data; readonly longest: number };

function fieldsIn(side: Side): ReadonlyMap<string, Held> {
  const fields = new Map<string, Held>();
  for (const { event, node, view } of side.changes) {
    for (const [field, value] of Object.entries(view?.fields ?? {})) {
      const key = `${node}\n${field}`;
      const last = fields.get(key);
      if (last && sameData(last.value, value)) continue;
      const longest = Math.max(last?.longest ?? 0, Array.isArray(value) ? value.length : 0);
      fields.set(key, { ...side.fact(event, `${node}'s “${field}” changes`), node, field, value, longest });
    }
  }
  return fields;
}

/** Internal bookkeeping fields of protocols, which say little about the result. */
const bookkeeping =
  /^(?:term|epoch|ballot|view|round|token|version|tag|next|promised|accepted|voted|votes|heard|probing|attempts|operation|waits for)$/;

type Fields = { readonly [field: string]: Data };

const isRecord = (value: Data | undefined): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const widthMost = 48;

const valueOf = (value: Data | undefined): string =>
  value === undefined || value === null || value === "" ? "none" : data(value, widthMost);

/**
 * `count = 8 instead of 12`. For a record or a list only the part that differs is named, or else a long list's length.
 */
function instead(name: string, was: Data | undefined, is: Data | undefined): string {
  if (isRecord(was) && isRecord(is)) {
    const differs = (field: string): boolean => !sameData(ownField(was, field) ?? null, ownField(is, field) ?? null);
    const field = [...Object.keys(is), ...Object.keys(was)].find(differs);
    if (field !== undefined) return instead(`${name} ${field}`, ownField(was, field), ownField(is, field));
  }
  const isLong = [was, is].some((value) => valueOf(value).endsWith("…"));
  const only = Array.isArray(was) && Array.isArray(is) ? onlyItem(name, was, is) : undefined;
  if (only !== undefined) return only;
  if (isLong && Array.isArray(was) && Array.isArray(is)) {
    if (was.length !== is.length) return `${count(is.length, "item")} in “${name}” instead of ${was.length}`;
    const place = was.findIndex((item: Data, at) => !sameData(item, is[at] as Data));
    return instead(`item ${place + 1} of ${name}`, was[place] as Data, is[place] as Data);
  }
  return `${name} = ${valueOf(is)} instead of ${valueOf(was)}`;
}

/** Describes two lists that differ in one item, if they are too long to compare at a glance. */
function onlyItem(name: string, was: readonly Data[], is: readonly Data[]): string | undefined {
  const [short, long] = was.length < is.length ? [was, is] : [is, was];
  const more = long.length - short.length;
  const place = long.findIndex((item, at) => at === short.length || !sameData(item, short[at] as Data));
  if (long.length < 4 || more > 1 || place < 0 || !sameData(long.slice(place + 1), short.slice(place + 1 - more)))
    return undefined;
  if (more === 0) return instead(`item ${place + 1} of ${name}`, was[place], is[place]);
  return `${valueOf(long[place])} ${long === is ? "added to" : "missing from"} “${name}”`;
}

/** The servers that run a node's protocol and show a field, as its replicas do. */
function replicasOf(node: NodeId, field: string, { run, views }: Side, clients: Clients): readonly NodeId[] {
  const protocol = run.protocols[node]!;
  if (isService(protocol) || clients.all.includes(node)) return [];
  return run.trace.nodes.filter(
    (other) =>
      run.protocols[other]?.name === protocol.name &&
      !clients.all.includes(other) &&
      views.get(other)?.fields?.[field] !== undefined,
  );
}

/** `A and B no longer agree on “seat”: `, where that is so. */
function agreement(replicas: readonly NodeId[], field: string, before: Side, after: Side): string {
  const [agreed, agree] = [before, after].map(
    (side) => new Set(replicas.map((node) => canonical(side.views.get(node)?.fields?.[field] ?? null))).size === 1,
  );
  return agreed === agree ? "" : `${named(replicas)} ${agree ? "now" : "no longer"} agree on “${spaced(field)}”: `;
}

/** A service's data comes first, and a client's own fields last: its answers have been compared already. */
export function stateFindings(before: Side, after: Side, clients: Clients): readonly Finding[] {
  const [then, now] = [fieldsIn(before), fieldsIn(after)];
  const isRunning = (node: NodeId): boolean => !after.absent.has(node) && !before.absent.has(node);
  const isChanged = (key: string): boolean => !sameData(then.get(key)?.value ?? null, now.get(key)?.value ?? null);
  const pairs = [...new Set([...now.keys(), ...then.keys()])].map((key) => {
    const [was, is] = [then.get(key), now.get(key)];
    const { node, field } = (is ?? was)!;
    const isData = isService(after.run.protocols[node]!);
    const isGone = !isData && !isRunning(node);
    const isDecision = [before.views.get(node)?.decided, after.views.get(node)?.decided].some(
      (decided, side) => decided !== undefined && decided === [was, is][side]?.value,
    );
    // If a history shows the clients' results, a difference in only some replicas is an internal detail.
    const isInternal =
      clients.withHistory.length > 0 &&
      replicasOf(node, field, after, clients).some((other) => isRunning(other) && !isChanged(`${other}\n${field}`));
    const isMinor = isInternal || bookkeeping.test(field) || isGone || isDecision || clients.withHistory.includes(node);
    const subject: Finding["subject"] = isMinor ? "detail" : isData ? "protocol" : "state";
    return { node, field, subject, was, is, hasGrown: !!was && !!is && is.longest >= 2 * was.longest + 2 };
  });
  const differing = pairs
    .filter(({ was, is, hasGrown }) => hasGrown || !sameData(was?.value ?? null, is?.value ?? null))
    .toSorted((one, other) => Number(clients.all.includes(one.node)) - Number(clients.all.includes(other.node)));
  const groups = groupsOf(differing, ({ field, subject, was, is }) =>
    canonical([field, subject, was?.value ?? null, is?.value ?? null]),
  );
  const findings = groups.map((group): Finding => {
    const { node, field, subject, was, is, hasGrown } = group[0]!;
    const [who, isOne] = [named(group.map((one) => one.node)), group.length === 1];
    const values = instead(spaced(field), was?.value, is?.value);
    const held =
      after.until === Infinity
        ? `${who} ${isOne ? "ends" : "end"} with ${values}`
        : `${who} ${isOne ? "has" : "have"} ${values} ${after.end}`;
    const replicas = subject === "state" ? replicasOf(node, field, after, clients).filter(isRunning) : [];
    const clause = hasGrown
      ? `${node}'s “${spaced(field)}” grows to ${is!.longest} items instead of ${was!.longest}`
      : agreement(replicas, field, before, after) + held;
    // Where a field only keeps an older value, the difference is seen where the original run changes it.
    const isKept = was && is && is.event < was.event && before.events[is.event]?.at === is.at;
    return { subject, clause, was, is: isKept ? undefined : is };
  });
  const late = pairs
    .filter(({ subject, was, is }) => subject !== "detail" && was && is && isNoticeable(was.at, is.at))
    .filter((pair) => !differing.includes(pair))
    .toSorted((one, other) => other.is!.at - one.is!.at)
    .slice(0, 1)
    .map(({ node, field, was, is }): Finding => {
      const when = `at ${after.time(is!.at)} instead of ${after.time(was!.at)}`;
      const value = valueOf(is!.value);
      const what = value.endsWith("…") ? `its last “${spaced(field)}”` : `${spaced(field)} = ${value}`;
      return {
        subject: clients.all.length > 0 ? "detail" : "delay",
        clause: `${node} reaches ${what} ${when}`,
        was,
        is,
      };
    });
  return [...findings, ...late];
}

/** For each link, the difference in the number of deliveries, or else the first message that differs. */
export function messageFindings(before: Side, after: Side): readonly Finding[] {
  const arrivals = (side: Side): ReadonlyMap<string, readonly Arrival[]> => {
    const all = side.events.flatMap((one, event): Arrival | readonly [] => {
      if (one.kind !== "deliver") return [];
      const { from, node: to, message } = one;
      return { ...side.fact(event, `${to} receives “${brief(message)}” from ${from}`), from, to, message };
    });
    return new Map(groupsOf(all, linkOf).map((group) => [linkOf(group[0]!), group]));
  };
  const [then, now] = [arrivals(before), arrivals(after)];
  const findings = [...new Set([...now.keys(), ...then.keys()])].flatMap((link): readonly Finding[] => {
    const [one = [], other = []] = [then.get(link), now.get(link)];
    const more = other.length - one.length;
    const differs = (_: Arrival, at: number): boolean =>
      !one[at] ||
      !other[at] ||
      !sameData(one[at].message, other[at].message) ||
      (more !== 0 && one[at].at !== other[at].at);
    const place = (more < 0 ? one : other).findIndex(differs);
    if (place < 0) return [];
    const [was, is] = [more > 0 ? undefined : one[place], more < 0 ? undefined : other[place]];
    const { from, to, text, at } = (is ?? was)!;
    const counted = `${to} receives ${count(Math.abs(more), "message")} ${more > 0 ? "more" : "fewer"} from ${from}`;
    return [
      {
        subject: "detail",
        clause: more === 0 ? `${text} at ${after.time(at)}, in place of another message` : counted,
        was,
        is,
      },
    ];
  });
  return findings.toSorted((one, other) => (one.is ?? one.was)!.at - (other.is ?? other.was)!.at);
}

type Arrival = Fact & { readonly from: NodeId; readonly to: NodeId; readonly message: Data };

const linkOf = ({ from, to }: Arrival): string => canonical([from, to]);
