/**
 * Compares changes of leader and the nodes' decisions in two runs: `before` is the original, and `after` the changed
 * one. Each comparison is followed by the functions that put its result into words.
 */
import { leaderRoles } from "../../../draw/space/items";
import { decisionText, toThirdPerson } from "../../../draw/words";
import type { NodeId } from "../../../base/protocol";
import { groupsOf, isNoticeable, formatNodeList } from "./finding";
import type { Fact, Finding, ComparedRun } from "./finding";

/** An event in which a node takes on one of the leading roles. */
type Takeover = Fact & { readonly node: NodeId; readonly role: string };

function takeoversIn(run: ComparedRun): readonly Takeover[] {
  const roles = new Map<NodeId, string>();
  return run.changes.flatMap(({ event, node, view }) => {
    const previousRole = roles.get(node);
    const role = view?.role ?? "";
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

/** The first of these leaders that is not among the others. */
const firstNotIn = (leaders: readonly Takeover[], others: readonly Takeover[]): Takeover | undefined =>
  leaders.find(({ node }) => !others.some((other) => other.node === node));

const namesOf = (items: readonly { readonly node: NodeId }[]): string => formatNodeList(items.map(({ node }) => node));

export function leaderFindings(before: ComparedRun, after: ComparedRun): readonly Finding[] {
  const oldTakeovers = takeoversIn(before);
  const newTakeovers = takeoversIn(after);
  const oldLeaders = leadersOf(before, oldTakeovers);
  const newLeaders = leadersOf(after, newTakeovers);
  const lost = firstNotIn(oldLeaders, newLeaders);
  const gained = firstNotIn(newLeaders, oldLeaders);
  if (gained) {
    const hasRivals = newLeaders.length > Math.max(1, oldLeaders.length);
    const clause = hasRivals
      ? `${namesOf(newLeaders)} each act as ${gained.role} ${after.end}`
      : newLeaderText(gained, lost, before, after);
    return [{ subject: "protocol", clause, was: lost, is: gained }];
  }
  if (lost && newLeaders.length === 0) {
    // A fixed leader, which was never elected, is expected to have no successor: that finding has lower priority.
    const subject = lost.at > 0 ? "protocol" : "state";
    const clause = `no running node is ${lost.role} ${after.end} (before: ${namesOf(oldLeaders)})`;
    return [{ subject, clause, was: lost, is: undefined }];
  }
  const oldLast = oldTakeovers.at(-1);
  const newLast = newTakeovers.at(-1);
  if (!oldLast || oldLast.node !== newLast?.node || !isNoticeable(oldLast.at, newLast.at)) return [];
  return [delayFinding(newLast.text, oldLast, newLast, after)];
}

function newLeaderText(
  leader: Takeover,
  replaced: Takeover | undefined,
  before: ComparedRun,
  after: ComparedRun,
): string {
  const { node, role, at, event } = leader;
  const tookOverInBoth = at === 0 || before.events[event]?.at === at;
  const [now, ending] = replaced ? ["", `, in place of ${replaced.node}`] : ["now ", ""];
  return tookOverInBoth
    ? `${node} is ${now}${role} ${after.end}${ending}`
    : `${node} ${now}becomes ${role} at ${after.time(at)}${ending}`;
}

/** The same thing happens in both runs, at different times. */
function delayFinding(text: string, original: Fact, changed: Fact, after: ComparedRun): Finding {
  const clause = `${text} at ${after.time(changed.at)} instead of ${after.time(original.at)}`;
  return { subject: "delay", clause, was: original, is: changed };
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

/** A node's last decision in each run. */
interface NodeDecisions {
  readonly node: NodeId;
  readonly subject: Finding["subject"];
  readonly original: Decision | undefined;
  readonly changed: Decision | undefined;
}

/** Compares decisions. Nodes with the same outcome share a finding; stopped nodes have lower priority. */
export function decisionFindings(
  before: ComparedRun,
  after: ComparedRun,
  clients: readonly NodeId[],
): readonly Finding[] {
  const oldDecisions = decisionsIn(before);
  const newDecisions = decisionsIn(after);
  const nodes = after.run.trace.nodes.map((node): NodeDecisions => {
    const isStopped = after.absent.has(node) && !before.absent.has(node);
    const subject = clients.includes(node) ? "answer" : isStopped ? "state" : "protocol";
    return { node, subject, original: oldDecisions.get(node), changed: newDecisions.get(node) };
  });
  const groups = groupsOf(nodes, (one) => JSON.stringify([one.subject, one.original?.words, one.changed?.words]));
  return groups.flatMap((group): readonly Finding[] => {
    const { subject, original, changed } = group[0]!;
    if (original?.words === changed?.words) return delayedDecisions(group, after);
    const keepers = nodes.filter((one) => [one.original, one.changed].every((its) => its?.words === original?.words));
    return [{ subject, clause: changedDecisionText(group, keepers), was: original, is: changed }];
  });
}

/** Of nodes that decide the same in both runs, reports those that do so at another time, with the latest one's times. */
function delayedDecisions(group: readonly NodeDecisions[], after: ComparedRun): readonly Finding[] {
  const delayed = group.flatMap(({ node, original, changed }) =>
    original && changed && isNoticeable(original.at, changed.at) ? { node, original, changed } : [],
  );
  const [latest] = delayed.toSorted((one, other) => other.changed.at - one.changed.at);
  if (!latest) return [];
  const text = `${namesOf(delayed)} ${verbFor(delayed, latest.changed)}`;
  return [delayFinding(text, latest.original, latest.changed, after)];
}

const verbFor = (nodes: readonly unknown[], { words }: Decision): string =>
  nodes.length === 1 ? toThirdPerson(words) : words;

/** @param keepers the nodes that make the group's original decision in both runs */
function changedDecisionText(group: readonly NodeDecisions[], keepers: readonly NodeDecisions[]): string {
  const names = namesOf(group);
  const { original, changed } = group[0]!;
  if (!original) return `${names} now ${verbFor(group, changed!)}`;
  if (!changed) {
    const others = keepers.length === 0 ? "" : ` (${namesOf(keepers)} still ${keepers.length === 1 ? "does" : "do"})`;
    return `${names} no longer ${verbFor(group, original)}${others}`;
  }
  // "decides abort instead of commit" repeats only the words that differ.
  const oldWords = original.words.split(" ");
  const newWords = changed.words.split(" ");
  const sharedCount = oldWords.findIndex((word, index) => word !== newWords[index]);
  const contrast =
    sharedCount > 0
      ? `instead of ${oldWords.slice(sharedCount).join(" ")}`
      : `and no longer ${verbFor(group, original)}`;
  return `${names} ${verbFor(group, changed)} ${contrast}`;
}
