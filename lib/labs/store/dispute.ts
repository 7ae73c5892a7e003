/**
 * Finds what a store's failure is about: a position of the log, and the commands that compete for it or got a wrong
 * answer.
 */
import type { NodeId } from "../../protocol";
import { fieldsOf } from "../story/story";
import type { LabStep } from "../story/story";
import { faultOfView } from "./system";
import type { StoreCommand, StoreRequest, StoreView } from "./types";

/** The `about` field of the store's violations. */
export type About = {
  readonly position?: number;
  readonly command?: StoreCommand;
  /** The servers that the sentence names. */
  readonly servers?: readonly NodeId[];
  /** For a stall: the servers with a healthy network. */
  readonly connected?: readonly NodeId[];
  readonly isLastAnswer?: boolean;
  readonly isElection?: boolean;
};

export interface Dispute {
  readonly position: number | undefined;
  readonly commands: readonly StoreCommand[];
  readonly servers: readonly NodeId[];
}

const blank: StoreView = { leads: null, compacted: 0, committed: [] };
export const asView = (view: unknown): StoreView => (faultOfView(view) === undefined ? (view as StoreView) : blank);
export const topOf = ({ compacted, committed }: StoreView): number => compacted + committed.length;

/** A command's short name, for example `ann 2`. A view may hold anything in the place of a command. */
export const nameOf = (command: unknown): string => {
  const { client, seq } = (command ?? {}) as Partial<StoreCommand>;
  return command === null ? "no-op" : typeof client === "string" && typeof seq === "number" ? `${client} ${seq}` : "?";
};

/** The entry at a log position of a view; undefined if it is compacted or missing. */
export function entryAt(
  view: StoreView,
  position: number,
): { readonly name: string; readonly epoch?: number } | undefined {
  if (position <= view.compacted) return undefined;
  if (position <= topOf(view)) return { name: nameOf(view.committed[position - view.compacted - 1]) };
  const entry = Array.isArray(view.uncommitted) ? (view.uncommitted[position - topOf(view) - 1] as unknown) : undefined;
  if (typeof entry !== "object" || entry === null) return undefined;
  const { command, epoch } = entry as { readonly command?: unknown; readonly epoch?: unknown };
  return { name: nameOf(command), ...(typeof epoch === "number" && { epoch }) };
}

export function disputeOf(about: About, steps: readonly LabStep[], servers: readonly NodeId[]): Dispute {
  const requests = steps.flatMap(({ node, sent }) => (servers.includes(node) ? [] : sent));
  const sent = new Map(
    requests.map(({ message }) => (message as StoreRequest).command).map((one) => [nameOf(one), one]),
  );
  const answered = about.isLastAnswer === true ? wrongAnswer(steps, sent) : undefined;
  const own = answered?.commands ?? (about.command ? [about.command] : []);
  const lagging = about.connected && laggard(steps.at(-1)!, about.connected);
  const position = about.position ?? lagging?.position ?? (own[0] && positionOf(own[0], steps));
  const rivals = steps.flatMap(({ view }) => sent.get(entryAt(asView(view), position ?? 0)?.name ?? "") ?? []);
  // In a stall, the progress of other commands says nothing about the one that waits.
  const disputed = about.connected && own.length > 0 ? own : [...own, ...rivals];
  const commands = [...new Map(disputed.map((one) => [nameOf(one), one])).values()];
  return { position, commands, servers: about.servers ?? lagging?.servers ?? answered?.servers ?? [] };
}

/** The command that got the run's last answer, after the acknowledged writes that this answer lacks or has twice. */
function wrongAnswer(
  steps: readonly LabStep[],
  sent: ReadonlyMap<string, StoreCommand>,
): Omit<Dispute, "position"> | undefined {
  const answers = steps.flatMap(({ kind, node, from = "", message }) => {
    const { kind: what, seq, value } = fieldsOf(message);
    const command = kind === "deliver" && what === "Reply" ? sent.get(nameOf({ client: node, seq })) : undefined;
    return command ? { command, from, value: typeof value === "string" ? value : "" } : [];
  });
  const last = answers.at(-1);
  if (last === undefined) return undefined;
  const writes = [...sent.values()].flatMap((command) => {
    const { operation } = command;
    if (operation.kind === "get" || operation.key !== last.command.operation.key) return [];
    const isKnown = answers.some((one) => one.command === command || one.value.includes(operation.value));
    return isKnown ? { command, times: last.value.split(operation.value).length - 1 } : [];
  });
  const odd = [writes.filter(({ times }) => times > 1), writes.filter(({ times }) => times === 0), writes];
  const disputed = (odd.find((some) => some.length > 0) ?? []).slice(-2).map(({ command }) => command);
  return { commands: [...disputed, last.command], servers: [last.from] };
}

/**
 * The server that has committed least in the end, if another has committed more, and the first position that it lacks.
 */
function laggard(last: LabStep, connected: readonly NodeId[]): Omit<Dispute, "commands"> | undefined {
  const tops = connected.map((server) => topOf(asView(last.viewOf(server))));
  const least = Math.min(...tops);
  // Under load, a healthy follower is a few positions behind.
  if (Math.max(...tops) - least < 5) return undefined;
  return { position: least + 1, servers: [connected[tops.indexOf(least)]!] };
}

/** The log position at which a view first shows the command. */
function positionOf(command: StoreCommand, steps: readonly LabStep[]): number | undefined {
  for (const step of steps.filter(({ view, viewBefore }) => view !== viewBefore)) {
    const view = asView(step.view);
    const last = topOf(view) + (Array.isArray(view.uncommitted) ? view.uncommitted.length : 0);
    for (let at = view.compacted + 1; at <= last; at++) if (entryAt(view, at)?.name === nameOf(command)) return at;
  }
  return undefined;
}
