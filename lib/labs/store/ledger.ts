/** Records the leaders and commits in the servers' views during a run, and checks their invariants after every step. */
import type { NodeId, Operation, World } from "../../protocol";
import { backlogCommand } from "./backlog";
import type { About } from "./dispute";
import { commandText, faultOfView, shown } from "./system";
import type { StoreSystem } from "./system";
import type { StoreCommand, StoreConfig, StoreOperation, StoreView } from "./types";

export const rules = {
  view: "the view is true",
  epoch: "one leader per epoch",
  position: "one command per position",
  stays: "what is committed stays committed",
  acknowledged: "every acknowledged write is committed",
} as const;

/** A rule that the views have broken. */
export interface Breach {
  readonly rule: string;
  readonly sentence: string;
  readonly about?: About;
}

const positionsMax = 5000;
/** The value of `snapshotEvery` in runs that are to have no snapshots. */
export const noSnapshots = 1000;

export class Ledger {
  /** The highest position that any server has shown as committed. */
  top = 0;
  /** The highest epoch that any server has led, or -1. */
  epoch = -1;
  /**
   * The committed log, from position 1. A position is missing if each server compacted it in the very step that
   * committed it.
   */
  readonly log: ({ readonly command: StoreCommand | null; readonly server: NodeId } | undefined)[] = [];
  private readonly leaders = new Map<number, NodeId>();
  /** The latest views of the servers that are up. */
  private readonly views = new Map<NodeId, { view: StoreView; leads: number | null; compacted: number; top: number }>();
  private readonly sent = new Map<NodeId, StoreOperation[]>();
  private operationsRead = 0;

  constructor(
    private readonly system: StoreSystem,
    private readonly config: StoreConfig,
  ) {}

  /** The epoch that the server leads now. */
  leads(server: NodeId): number | null {
    return this.views.get(server)?.leads ?? null;
  }

  /** Up to which position the server shows the log as committed now. */
  topOf(server: NodeId): number {
    return this.views.get(server)?.top ?? 0;
  }

  compactedOf(server: NodeId): number {
    return this.views.get(server)?.compacted ?? 0;
  }

  /** Checks the servers' current views. Call it after every event. */
  observe(world: World): Breach | undefined {
    for (const server of this.config.servers) {
      const state = world.state(server);
      if (state === null) {
        this.views.delete(server);
        continue;
      }
      const view = this.system.viewOf(state);
      if (view === this.views.get(server)?.view) continue;
      const fault = faultOfView(view);
      if (fault !== undefined) return { rule: rules.view, sentence: `${server}'s view ${fault}` };
      const breach = this.take(server, view as StoreView, world.history);
      if (breach) return breach;
    }
    return undefined;
  }

  private take(server: NodeId, view: StoreView, history: readonly Operation[]): Breach | undefined {
    const { leads, compacted, committed } = view;
    const [before, top] = [this.topOf(server), compacted + committed.length];
    this.views.set(server, { view, leads, compacted, top });
    if (leads !== null) {
      const first = this.leaders.get(leads) ?? server;
      if (first !== server)
        return {
          rule: rules.epoch,
          sentence: `${first} and ${server} both led epoch ${leads}`,
          about: { isElection: true, servers: [first, server] },
        };
      this.leaders.set(leads, server);
      this.epoch = Math.max(this.epoch, leads);
    }
    if (top < before) {
      const sentence = `${server} had committed up to position ${before}, and now shows only ${top}, without a crash`;
      return { rule: rules.stays, sentence, about: { position: top + 1, servers: [server] } };
    }
    if (top > positionsMax) {
      const sentence = `${server} shows ${top} positions for ${history.length} commands: its log grows without end`;
      return { rule: rules.view, sentence };
    }
    if (compacted > 0 && this.config.snapshotEvery === noSnapshots && top < noSnapshots / 2) {
      const sentence = `${server} shows compacted: ${compacted}, but no snapshot is due: snapshotEvery is ${noSnapshots}`;
      return { rule: rules.view, sentence };
    }
    this.top = Math.max(this.top, top);
    for (let offset = 0; offset < committed.length; offset++) {
      const [command, known] = [committed[offset], this.log[compacted + offset]];
      if (known !== undefined && (known.command === command || isSame(known.command, command))) continue;
      const breach = this.enter(server, compacted + offset + 1, command, history);
      if (breach) return breach;
    }
    return undefined;
  }

  private enter(server: NodeId, position: number, given: unknown, history: readonly Operation[]): Breach | undefined {
    const command = given === null ? null : this.sentAs(given as Partial<StoreCommand> | undefined, history);
    if (command === undefined) {
      const sentence = `${server} shows ${shown(given)} at position ${position}, which is neither null nor a command that a client sent`;
      return { rule: rules.view, sentence };
    }
    const known = this.log[position - 1];
    this.log[position - 1] ??= { command, server };
    if (known === undefined) return undefined;
    const sentence = `${known.server} committed ${commandText(known.command)} at position ${position}, but ${server} now shows ${commandText(command)} there`;
    return { rule: rules.position, sentence, about: { position, servers: [known.server, server] } };
  }

  /** The command, if a client has sent it. */
  private sentAs(given: Partial<StoreCommand> | undefined, history: readonly Operation[]): StoreCommand | undefined {
    for (; this.operationsRead < history.length; this.operationsRead++) {
      const { client, operation } = history[this.operationsRead]!;
      if (!this.sent.has(client)) this.sent.set(client, []);
      this.sent.get(client)!.push(operation as StoreOperation);
    }
    const { client = "", seq = 0 } = given ?? {};
    if (typeof client !== "string" || typeof seq !== "number") return undefined;
    const operation = (this.sent.get(client) ?? [backlogCommand(client)?.operation])[seq - 1];
    if (operation === undefined || !isSame({ client, seq, operation }, given)) return undefined;
    return Object.isFrozen(given) ? (given as StoreCommand) : { client, seq, operation };
  }

  /** Checks that the committed log explains the clients' results. Skipped if the log has gaps. */
  explains(history: readonly Operation[]): Breach | undefined {
    if (this.log.length < this.top || this.log.includes(undefined)) return undefined;
    const latest = new Map<NodeId, number>();
    const data = new Map<string, string>();
    const seen = new Set<string>();
    for (const { command } of this.log.filter((entry) => entry !== undefined)) {
      if (command === null || command.operation.kind === "get") continue;
      const { client, seq, operation } = command;
      if (seq <= (latest.get(client) ?? 0)) continue;
      latest.set(client, seq);
      const start = operation.kind === "append" ? (data.get(operation.key) ?? "") : "";
      data.set(operation.key, start + operation.value);
      seen.add(`${client} ${seq}`).add(`${operation.key}=${start}${operation.value}`);
    }
    const counts = new Map<NodeId, number>();
    for (const { client, operation, result } of history) {
      const command = { client, seq: (counts.get(client) ?? 0) + 1, operation: operation as StoreOperation };
      counts.set(client, command.seq);
      const isRead = command.operation.kind === "get";
      if (result === undefined || (isRead && result === null)) continue;
      if (seen.has(isRead ? `${command.operation.key}=${result as string}` : `${client} ${command.seq}`)) continue;
      const sentence = isRead
        ? `${commandText(command)} returned ${shown(result)}, but the writes in the view never give that value`
        : `${commandText(command)} was acknowledged, but no server shows it as committed`;
      return { rule: isRead ? rules.view : rules.acknowledged, sentence, about: { command } };
    }
    return undefined;
  }
}

function isSame(known: StoreCommand | null, given: unknown): boolean {
  if (known === null || typeof given !== "object" || given === null) return false;
  const { client, seq, operation } = given as Partial<StoreCommand>;
  if (client !== known.client || seq !== known.seq) return false;
  if (operation?.kind !== known.operation.kind || operation.key !== known.operation.key) return false;
  return operation.kind === "get" || operation.value === (known.operation as typeof operation).value;
}
