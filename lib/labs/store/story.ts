/** The store's storyboard: what each step does to the disputed position and commands, and the logs as boxes. */
import type { Data, NodeId } from "../../protocol";
import { briefData } from "../../trace/brief";
import type { StoryBox, StoryCell } from "../evidence";
import type { LabProblem } from "../scene";
import { fieldsOf, gainsOf } from "../story/story";
import type { LabNote, LabStep, LabStory } from "../story/story";
import { asView, disputeOf, entryAt, nameOf, topOf } from "./dispute";
import type { About, Dispute } from "./dispute";

export function storeStory(problem: LabProblem, steps: readonly LabStep[], servers: readonly NodeId[]): LabStory {
  const about = (problem.about ?? {}) as About;
  const dispute = disputeOf(about, steps, servers);
  const { position, commands } = dispute;
  const parts = [
    ...(position === undefined ? [] : [`position ${position}`]),
    ...(commands.length === 0 ? [] : [`command${commands.length > 1 ? "s" : ""} ${commands.map(nameOf).join(", ")}`]),
  ];
  const named = dispute.servers.length > 0 ? dispute.servers : servers;
  const latest = steps.filter(({ node, before, after }) => named.includes(node) && before !== after).slice(-8);
  // A stall has less room, so only its last two elections come first.
  const epochs = [...new Set(steps.flatMap(({ view }) => asView(view).leads ?? []))];
  const recentEpoch = about.connected ? (epochs.at(-2) ?? 0) : 0;
  const positions =
    position === undefined ? [] : position > 1 && servers.length <= 3 ? [position - 1, position] : [position];
  return {
    subject: about.isElection === true ? "the elections" : parts.join(" and ") || "the end of the run",
    nodes: dispute.servers.length > 0 && about.connected ? dispute.servers : servers,
    notes: (step) =>
      servers.includes(step.node) && step.number > 0
        ? [
            ...leaderNotes(step, recentEpoch),
            ...oldMessageNotes(step, servers),
            ...positionNotes(step, dispute),
            ...commandNotes(step, dispute),
            ...snapshotNotes(step, dispute, steps.at(-1)!),
          ]
        : [],
    abbreviate,
    involves: (step) => (parts.length === 0 && latest.includes(step)) || cutsList(step),
    columns: (position === undefined ? [] : servers).map((node) => ({
      title: `${node}'s log`,
      node,
      headings: positions.map(String),
      cell: (step) => cellOf(step.viewOf(node), positions),
    })),
  };
}

/** For example `ann 2: append x a2;`. */
function abbreviate(command: Data): string | undefined {
  const { operation = null, ...rest } = fieldsOf(command);
  if (operation === null || nameOf(command) === "?" || Object.keys(rest).length > 2) return undefined;
  return `${nameOf(command)}: ${Object.values(fieldsOf(operation))
    .filter((part) => typeof part === "string")
    .join(" ")}`;
}

/** Whether a list of objects loses or replaces items on a server that is no leader afterwards, without a snapshot. */
function cutsList({ before, after, view, viewBefore }: LabStep): boolean {
  if (asView(view).leads !== null || asView(view).compacted !== asView(viewBefore).compacted) return false;
  return Object.entries(fieldsOf(before)).some(([field, old]) => {
    const now = fieldsOf(after)[field];
    return (
      Array.isArray(old) && Array.isArray(now) && old.some((item, at) => typeof item === "object" && item !== now[at])
    );
  });
}

/** A leader changes its state for another server's message that is older than its own election. */
function oldMessageNotes(step: LabStep, servers: readonly NodeId[]): readonly LabNote[] {
  const { sentIn, node, before, after } = step;
  const { leads } = asView(step.view);
  if (leads === null || leads !== asView(step.viewBefore).leads || before === after) return [];
  if (sentIn === undefined || !servers.includes(sentIn.node) || asView(sentIn.viewOf(node)).leads === leads) return [];
  return [{ text: `acts on a message from before it led epoch ${leads}` }];
}

function leaderNotes({ view, viewBefore, kind }: LabStep, recentEpoch: number): readonly LabNote[] {
  const [old, now] = [asView(viewBefore).leads, asView(view).leads];
  if (old === now || (now === null && kind === "start")) return [];
  return [
    {
      text: now === null ? "stops leading" : `leads epoch ${now}`,
      field: "view.leads",
      isMinor: now === null || now < recentEpoch,
    },
  ];
}

function positionNotes(step: LabStep, { position }: Dispute): readonly LabNote[] {
  if (position === undefined) return [];
  const [old, now] = [asView(step.viewBefore), asView(step.view)];
  const [was, is] = [entryAt(old, position), entryAt(now, position)];
  const [wasCommitted, isCommitted] = [topOf(old) >= position, topOf(now) >= position];
  const notes: LabNote[] = [];
  const isCompacted = now.compacted >= position;
  const isOther = was?.name !== is?.name || (was?.epoch ?? is?.epoch) !== (is?.epoch ?? was?.epoch);
  // A view without its uncommitted log says nothing about an entry that is not committed.
  if (isOther && !isCompacted && (now.uncommitted !== undefined || (was && is))) {
    const text = was && is ? `replaces ${was.name} by ${is.name}` : is ? `adds ${is.name}` : `loses ${was!.name}`;
    notes.push({
      text: `${text} at ${position}`,
      field: `view.${wasCommitted ? "committed" : "uncommitted"}${is ? "+" : "-"}`,
    });
  }
  if (isCommitted && !wasCommitted && !isCompacted)
    notes.push({ text: `commits ${is!.name} at ${position}`, field: "view.committed+" });
  if (wasCommitted && !isCommitted && step.kind !== "start")
    notes.push({ text: `no longer shows ${position} as committed`, field: "view.committed" });
  return notes;
}

function snapshotNotes(
  { node, view, viewBefore }: LabStep,
  { position = 0 }: Dispute,
  last: LabStep,
): readonly LabNote[] {
  const [old, now] = [asView(viewBefore).compacted, asView(view).compacted];
  if (old === now) return [];
  const isFinal = position === 0 && now === asView(last.viewOf(node)).compacted;
  const isMinor = !isFinal && now > old && (position <= old || position > now);
  return [{ text: now === 0 ? "has no snapshot" : `has a snapshot up to ${now}`, field: "view.compacted", isMinor }];
}

function commandNotes(step: LabStep, { commands, position = 0 }: Dispute): readonly LabNote[] {
  const [old, now] = [asView(step.viewBefore), asView(step.view)];
  return commands.flatMap((command) => {
    const name = nameOf(command);
    const notes: LabNote[] = [];
    const isBoxed =
      now.uncommitted !== undefined &&
      (entryAt(old, position)?.name === name) !== (entryAt(now, position)?.name === name);
    const isRead = command.operation.kind === "get";
    for (const [field, gain] of isBoxed ? [] : gainsOf(step, command)) {
      if (gain < 0 && isRead) continue;
      notes.push({
        text: gain > 0 ? `adds ${name} to ${field}` : `drops ${name} from ${field}`,
        field: `state.${field}${gain > 0 ? "+" : ""}`,
      });
    }
    for (let at = Math.max(topOf(old), now.compacted) + 1; at <= topOf(now); at++) {
      if (at !== position && entryAt(now, at)?.name === name)
        notes.push({ text: `commits ${name}`, field: "view.committed+" });
    }
    for (const sent of step.sent) {
      const { kind, seq, value = null } = fieldsOf(sent.message);
      if (sent.to !== command.client || kind !== "Reply" || seq !== command.seq) continue;
      notes.push({
        text: isRead || value !== null ? `answers ${name} with ${briefData(value, 30)}` : `acknowledges ${name}`,
        sent,
      });
    }
    return notes.filter(({ text }, at) => notes.findIndex((other) => other.text === text) === at);
  });
}

function cellOf(shown: unknown, positions: readonly number[]): StoryCell {
  if (shown === null) return { boxes: [], caption: "down" };
  const view = asView(shown);
  const boxes = positions.map((position): StoryBox | null => {
    const entry = position <= view.compacted ? { name: "snapshot" } : entryAt(view, position);
    if (entry === undefined) return null;
    const marks = { isCommitted: position <= topOf(view), isMarked: position === positions.at(-1) };
    return { text: entry.name, ...(entry.epoch !== undefined && { detail: `epoch ${entry.epoch}` }), ...marks };
  });
  return { boxes, ...(view.leads !== null && { caption: `leads epoch ${view.leads}` }) };
}
