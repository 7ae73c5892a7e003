/**
 * Compares changes of leader and the nodes' decisions in two runs. `before` and `was` refer to the original run, and
 * `after` and `is` to the changed run. A finding has a category (`subject`) and a text (`clause`). A run's `absent`
 * nodes are down or paused when the comparison ends, and its `end` names that moment: "in the end" or "at 150 ms".
 */
import { decisionText, toThirdPerson } from "../../draw/words";
import type { NodeId } from "../../protocol";
import { groupsOf, isNoticeable, formatNodeList } from "./finding";
import type { Fact, Finding, ComparedRun } from "./finding";

const leaderRoles = new Set(["leader", "coordinator", "primary", "master", "sequencer", "holder"]);

/** An event in which a node takes on one of the leading roles. */
type Takeover = Fact & { readonly node: NodeId; readonly role: string };

function takeoversIn(run: ComparedRun): readonly Takeover[] {
  const roles = new Map<NodeId, string>();
  return run.changes.flatMap(({ event, node, view }) => {
    const [previousRole, role = ""] = [roles.get(node), view?.role];
    roles.set(node, role);
    return role !== previousRole && leaderRoles.has(role)
      ? { ...run.fact(event, `${node} becomes ${role}`), node, role }
      : [];
  });
}

/** The nodes that are running and leading at the end, each with the event in which it last became leader. */
function leadersOf(run: ComparedRun, takeovers: readonly Takeover[]): readonly Takeover[] {
  const stillLeads = ({ node, role }: Takeover): boolean => !run.absent.has(node) && run.views.get(node)?.role === role;
  return [...new Map(takeovers.filter(stillLeads).map((takeover) => [takeover.node, takeover])).values()];
}

export function leaderFindings(before: ComparedRun, after: ComparedRun): readonly Finding[] {
  const [oldTakeovers, newTakeovers] = [takeoversIn(before), takeoversIn(after)];
  const [oldLeaders, newLeaders] = [leadersOf(before, oldTakeovers), leadersOf(after, newTakeovers)];
  const excludeNodes = (takeovers: readonly Takeover[], others: readonly Takeover[]): readonly Takeover[] =>
    takeovers.filter(({ node }) => !others.some((other) => other.node === node));
  const [[was], [is]] = [excludeNodes(oldLeaders, newLeaders), excludeNodes(newLeaders, oldLeaders)];
  const formatNodes = (takeovers: readonly Takeover[]): string => formatNodeList(takeovers.map(({ node }) => node));
  const report = (clause: string, subject: Finding["subject"] = "protocol"): Finding[] => [
    { subject, clause, was, is },
  ];
  if (is && newLeaders.length > oldLeaders.length && newLeaders.length > 1)
    return report(`${formatNodes(newLeaders)} each act as ${is.role} ${after.end}`);
  if (is) {
    const startTime = is.at === 0 || before.events[is.event]?.at === is.at ? undefined : after.time(is.at);
    const verb = startTime ? `becomes ${is.role} at ${startTime}` : `is ${is.role} ${after.end}`;
    return report(
      was ? `${is.node} ${verb}, in place of ${was.node}` : `${is.node} now ${verb}`.replace("now is", "is now"),
    );
  }
  // A fixed leader, which was never elected, is expected to have no successor: that finding has lower priority.
  if (was && newLeaders.length === 0)
    return report(
      `no running node is ${was.role} ${after.end} (before: ${formatNodes(oldLeaders)})`,
      was.at > 0 ? "protocol" : "state",
    );
  const [oldLastTakeover, newLastTakeover] = [oldTakeovers.at(-1), newTakeovers.at(-1)];
  if (
    !oldLastTakeover ||
    !newLastTakeover ||
    oldLastTakeover.node !== newLastTakeover.node ||
    !isNoticeable(oldLastTakeover.at, newLastTakeover.at)
  )
    return [];
  const clause = `${newLastTakeover.text} at ${after.time(newLastTakeover.at)} instead of ${after.time(oldLastTakeover.at)}`;
  return [{ subject: "delay", clause, was: oldLastTakeover, is: newLastTakeover }];
}

/** A node's decision. `words` describes it, beginning with a verb: `decide commit`. */
type Decision = Fact & { readonly words: string };

/** Each node's last decision, even if the node has crashed since. */
function decisionsIn(run: ComparedRun): ReadonlyMap<NodeId, Decision> {
  const decisions = new Map<NodeId, Decision>();
  const values = new Map<NodeId, unknown>();
  for (const { event, node, view } of run.changes) {
    // Most events leave the decision unchanged.
    if (view?.decided === undefined || view.decided === values.get(node)) continue;
    values.set(node, view.decided);
    const words = decisionText(view);
    if (words !== decisions.get(node)?.words)
      decisions.set(node, { ...run.fact(event, `${node} ${toThirdPerson(words)}`), words });
  }
  return decisions;
}

/** Compares decisions. Nodes with the same outcome share a finding; stopped nodes have lower priority. */
export function decisionFindings(
  before: ComparedRun,
  after: ComparedRun,
  clients: readonly NodeId[],
): readonly Finding[] {
  const [oldDecisions, newDecisions] = [decisionsIn(before), decisionsIn(after)];
  const entries = after.run.trace.nodes.map((node) => {
    const isStopped = after.absent.has(node) && !before.absent.has(node);
    const subject: Finding["subject"] = clients.includes(node) ? "answer" : isStopped ? "state" : "protocol";
    return { node, subject, was: oldDecisions.get(node), is: newDecisions.get(node) };
  });
  const groups = groupsOf(entries, ({ subject, was, is }) => JSON.stringify([subject, was?.words, is?.words]));
  return groups.flatMap((group): readonly Finding[] => {
    const { subject, was, is } = group[0]!;
    const hasTimeChanged = (entry: (typeof entries)[number]): boolean =>
      !!entry.was && isNoticeable(entry.was.at, entry.is!.at);
    const reportedEntries = was?.words === is?.words ? group.filter(hasTimeChanged) : group;
    if (reportedEntries.length === 0) return [];
    const nodeNames = formatNodeList(reportedEntries.map(({ node }) => node));
    const verb = ({ words }: Decision): string => (reportedEntries.length === 1 ? toThirdPerson(words) : words);
    if (was && is && was.words === is.words) {
      const last = reportedEntries.toSorted((entry, other) => other.is!.at - entry.is!.at)[0]!;
      const clause = `${nodeNames} ${verb(is)} at ${after.time(last.is!.at)} instead of ${after.time(last.was!.at)}`;
      return [{ subject: "delay", clause, was: last.was, is: last.is }];
    }
    const unchangedEntries = entries.filter(
      (entry) => was && entry.was?.words === was.words && entry.is?.words === was.words,
    );
    const unchangedText =
      unchangedEntries.length === 0 || is
        ? ""
        : ` (${formatNodeList(unchangedEntries.map(({ node }) => node))} still ${unchangedEntries.length === 1 ? "does" : "do"})`;
    if (!was || !is)
      return [
        { subject, clause: `${nodeNames} ${is ? "now" : "no longer"} ${verb((is ?? was)!)}${unchangedText}`, was, is },
      ];
    const [oldWords, newWords] = [was.words.split(" "), is.words.split(" ")];
    const commonLength = oldWords.findIndex((word, index) => word !== newWords[index]);
    const contrastText =
      commonLength > 0 ? `instead of ${oldWords.slice(commonLength).join(" ")}` : `and no longer ${verb(was)}`;
    return [{ subject, clause: `${nodeNames} ${verb(is)} ${contrastText}`, was, is }];
  });
}
