/** Compares the protocol's own events in two runs: changes of leader, and each node's decision. */
import { decisionText, withS } from "../../draw/words";
import type { NodeId } from "../../protocol";
import { groupsOf, isNoticeable, named } from "./finding";
import type { Fact, Finding, Side } from "./finding";

const leading = new Set(["leader", "coordinator", "primary", "master", "sequencer", "holder"]);

type Takeover = Fact & { readonly node: NodeId; readonly role: string };

function takeoversIn(side: Side): readonly Takeover[] {
  const roles = new Map<NodeId, string>();
  return side.changes.flatMap(({ event, node, view }) => {
    const [before, role = ""] = [roles.get(node), view?.role];
    roles.set(node, role);
    return role !== before && leading.has(role) ? { ...side.fact(event, `${node} becomes ${role}`), node, role } : [];
  });
}

/** The last takeover of each node that is running in the end, and leads. */
function leadersOf(side: Side, takeovers: readonly Takeover[]): readonly Takeover[] {
  const leads = ({ node, role }: Takeover): boolean => !side.absent.has(node) && side.views.get(node)?.role === role;
  return [...new Map(takeovers.filter(leads).map((one) => [one.node, one])).values()];
}

export function leaderFindings(before: Side, after: Side): readonly Finding[] {
  const [then, now] = [takeoversIn(before), takeoversIn(after)];
  const [led, leads] = [leadersOf(before, then), leadersOf(after, now)];
  const without = (some: readonly Takeover[], others: readonly Takeover[]): readonly Takeover[] =>
    some.filter(({ node }) => !others.some((other) => other.node === node));
  const [[was], [is]] = [without(led, leads), without(leads, led)];
  const nodes = (some: readonly Takeover[]): string => named(some.map(({ node }) => node));
  const found = (clause: string, subject: Finding["subject"] = "protocol"): Finding[] => [{ subject, clause, was, is }];
  if (is && leads.length > led.length && leads.length > 1)
    return found(`${nodes(leads)} each act as ${is.role} ${after.end}`);
  if (is) {
    const began = is.at === 0 || before.events[is.event]?.at === is.at ? undefined : after.time(is.at);
    const verb = began ? `becomes ${is.role} at ${began}` : `is ${is.role} ${after.end}`;
    return found(
      was ? `${is.node} ${verb}, in place of ${was.node}` : `${is.node} now ${verb}`.replace("now is", "is now"),
    );
  }
  // A fixed leader, which was never elected, is expected to have no successor: that finding has lower priority.
  if (was && leads.length === 0)
    return found(
      `no running node is ${was.role} ${after.end} (before: ${nodes(led)})`,
      was.at > 0 ? "protocol" : "state",
    );
  const [first, last] = [then.at(-1), now.at(-1)];
  if (!first || !last || first.node !== last.node || !isNoticeable(first.at, last.at)) return [];
  const clause = `${last.text} at ${after.time(last.at)} instead of ${after.time(first.at)}`;
  return [{ subject: "delay", clause, was: first, is: last }];
}

/** `words` begin with a verb: `decide commit`. */
type Decision = Fact & { readonly words: string };

/** Each node's last decision. A crash takes none back. */
function decisionsIn(side: Side): ReadonlyMap<NodeId, Decision> {
  const decisions = new Map<NodeId, Decision>();
  const values = new Map<NodeId, unknown>();
  for (const { event, node, view } of side.changes) {
    // Most events leave the decision unchanged.
    if (view?.decided === undefined || view.decided === values.get(node)) continue;
    values.set(node, view.decided);
    const words = decisionText(view);
    if (words !== decisions.get(node)?.words)
      decisions.set(node, { ...side.fact(event, `${node} ${withS(words)}`), words });
  }
  return decisions;
}

/** Compares decisions. Nodes with the same outcome share a finding; stopped nodes have lower priority. */
export function decisionFindings(before: Side, after: Side, clients: readonly NodeId[]): readonly Finding[] {
  const [then, now] = [decisionsIn(before), decisionsIn(after)];
  const all = after.run.trace.nodes.map((node) => {
    const isStopped = after.absent.has(node) && !before.absent.has(node);
    const subject: Finding["subject"] = clients.includes(node) ? "answer" : isStopped ? "state" : "protocol";
    return { node, subject, was: then.get(node), is: now.get(node) };
  });
  const groups = groupsOf(all, ({ subject, was, is }) => JSON.stringify([subject, was?.words, is?.words]));
  return groups.flatMap((group): readonly Finding[] => {
    const { subject, was, is } = group[0]!;
    const isLate = (one: (typeof all)[number]): boolean => !!one.was && isNoticeable(one.was.at, one.is!.at);
    const chosen = was?.words === is?.words ? group.filter(isLate) : group;
    if (chosen.length === 0) return [];
    const who = named(chosen.map(({ node }) => node));
    const verb = ({ words }: Decision): string => (chosen.length === 1 ? withS(words) : words);
    if (was && is && was.words === is.words) {
      const last = chosen.toSorted((one, other) => other.is!.at - one.is!.at)[0]!;
      const clause = `${who} ${verb(is)} at ${after.time(last.is!.at)} instead of ${after.time(last.was!.at)}`;
      return [{ subject: "delay", clause, was: last.was, is: last.is }];
    }
    const stays = all.filter((one) => was && one.was?.words === was.words && one.is?.words === was.words);
    const others =
      stays.length === 0 || is
        ? ""
        : ` (${named(stays.map(({ node }) => node))} still ${stays.length === 1 ? "does" : "do"})`;
    if (!was || !is)
      return [{ subject, clause: `${who} ${is ? "now" : "no longer"} ${verb((is ?? was)!)}${others}`, was, is }];
    const [old, fresh] = [was.words.split(" "), is.words.split(" ")];
    const common = old.findIndex((word, place) => word !== fresh[place]);
    const instead = common > 0 ? `instead of ${old.slice(common).join(" ")}` : `and no longer ${verb(was)}`;
    return [{ subject, clause: `${who} ${verb(is)} ${instead}`, was, is }];
  });
}
