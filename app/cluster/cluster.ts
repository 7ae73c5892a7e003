/** A cluster of real processes: starts them, injects faults, and merges their traces. */
import { randomUUID } from "node:crypto";
import { mkdir, readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { machineClock, mergeTraces, parseTraceFile, traceFileName } from "distlab";
import type {
  AnyProtocol,
  Data,
  HostStatus,
  KeyValueOperation,
  NodeId,
  ProcessTrace,
  Trace,
  Traced,
  TraceEvent,
} from "distlab";
import { protocolNamed } from "./catalogue";
import type { ClusterProtocol } from "./catalogue";
import type { Part, TraceLevel } from "./control";
import { Member } from "./member";
import { clientNames, operationsOf, readerName, typistName } from "./operations";
import type { LoadOptions } from "./operations";
import { visitorFor } from "./visitors";
import type { Errand, Replies } from "./visitors";

export interface ClusterOptions {
  /** A name in the catalogue, or any other protocol. */
  readonly protocol: string | ClusterProtocol;
  /** How many servers. */
  readonly nodes: number;
  /** The folder for the processes' files. It is created if needed; the caller removes it. */
  readonly folder: string;
  /** The program that each process runs. */
  readonly entry: string;
  readonly trace?: TraceLevel;
  readonly groupCommit?: boolean;
  /** Called with a message when a process fails. */
  readonly onNews?: (news: string) => void;
  /** Called with other messages: a line that a process printed, or that it was killed from outside. */
  readonly onRemark?: (remark: string) => void;
}

/** The name of the process in which a load's clients run. */
const loadProcess = "clients";

const noClients = (name: string): string =>
  `${name} has no clients; raft has, and so has a store. To send it a message, type send <node> <JSON>`;

export class Cluster {
  readonly entry: ClusterProtocol;
  readonly servers: readonly NodeId[];
  /** The load that runs, or ran last. */
  load: LoadOptions | undefined;
  /** The keys of the operations that were typed. */
  readonly typedKeys = new Set<string>();
  private readonly protocols: { [node: NodeId]: AnyProtocol };
  private readonly members = new Map<string, Member>();
  private readonly lives = new Map<string, number>();
  private readonly processOf: { [node: NodeId]: string } = {};
  /** Fault events, which only this controlling process can record. */
  private readonly events: TraceEvent[] = [];
  private readonly id: string = randomUUID();
  private readonly epochMs = machineClock();
  private cuts: readonly (readonly [NodeId, NodeId])[] = [];
  private cutId = 0;
  private readers = 0;
  private typists = 0;
  private readonly ending = new AbortController();

  private constructor(readonly options: ClusterOptions) {
    this.entry = typeof options.protocol === "string" ? protocolNamed(options.protocol) : options.protocol;
    this.protocols = { ...this.entry.servers(options.nodes) };
    this.servers = Object.keys(this.protocols);
  }

  /**
   * Starts all servers and waits until they listen.
   * @throws RangeError where there is no such protocol; Error where a process could not start
   */
  static async start(options: ClusterOptions): Promise<Cluster> {
    const cluster = new Cluster(options);
    await mkdir(options.folder, { recursive: true });
    try {
      await Promise.all(cluster.servers.map((node) => cluster.open(node, { kind: "server", node }, [node])));
      cluster.routeAll();
      // A status round trip ensures that every process has its routes before the first message.
      await cluster.look();
      for (const node of cluster.servers) cluster.members.get(node)!.tell({ kind: "start" });
    } catch (error) {
      await cluster.end(false);
      throw error;
    }
    return cluster;
  }

  /** Milliseconds since the cluster was started, as in its trace. */
  get nowMs(): number {
    return Math.round((machineClock() - this.epochMs) * 1000) / 1000;
  }

  /** A signal that is aborted when shutdown begins, to cancel waits. */
  get ended(): AbortSignal {
    return this.ending.signal;
  }

  member(node: NodeId): Member | undefined {
    return this.members.get(node);
  }

  /** The processes, servers first. */
  get all(): readonly Member[] {
    const names = [...new Set([...this.servers, ...this.members.keys()])];
    return names.flatMap((name) => this.members.get(name) ?? []);
  }

  /** Refreshes the status of every running process. */
  async look(): Promise<void> {
    await Promise.all(this.all.map((member) => member.look()));
  }

  /** Resolves a node's name or a role to a server, using the last known statuses. */
  resolve(name: string): NodeId {
    if (this.servers.includes(name)) return name;
    const found = this.servers.find((node) => {
      const member = this.members.get(node)!;
      return member.up && !member.paused && member.status?.nodes[node]?.view.role === name;
    });
    if (found === undefined) {
      throw new RangeError(`there is no node ${name}, and none of that role; the nodes are ${this.servers.join(", ")}`);
    }
    return found;
  }

  async crash(node: NodeId): Promise<void> {
    const member = this.members.get(node)!;
    if (!member.up) throw new RangeError(`${node} is down already`);
    await member.kill();
    this.events.push({ kind: "crash", at: this.nowMs, node });
  }

  async restart(node: NodeId): Promise<void> {
    if (this.members.get(node)!.up) throw new RangeError(`${node} is up; crash it first`);
    await this.open(node, { kind: "server", node }, [node]);
    this.routeAll();
    this.members.get(node)!.tell({ kind: "start" });
  }

  pause(node: NodeId): void {
    const member = this.members.get(node)!;
    if (!member.up || member.paused) throw new RangeError(`${node} is ${member.up ? "paused already" : "down"}`);
    member.pause();
    this.events.push({ kind: "pause", at: this.nowMs, node });
  }

  resume(node: NodeId): void {
    const member = this.members.get(node)!;
    if (!member.up || !member.paused) throw new RangeError(`${node} is not paused`);
    this.events.push({ kind: "resume", at: this.nowMs, node });
    member.resume();
  }

  /** Cuts every link between servers of different groups; clients reach everybody. */
  partition(groups: readonly (readonly NodeId[])[]): void {
    if (this.cuts.length > 0) this.heal();
    const links = groups.flatMap((group) =>
      groups
        .filter((other) => other !== group)
        .flatMap((other) => group.flatMap((from) => other.map((to) => [from, to] as const))),
    );
    this.cuts = links;
    this.cutId += 1;
    this.events.push({ kind: "cut", at: this.nowMs, id: this.cutId, links, groups });
    for (const member of this.all) member.tell({ kind: "cut", links });
  }

  heal(): void {
    if (this.cuts.length === 0) return;
    for (const member of this.all) member.tell({ kind: "cut", links: [] });
    this.events.push({ kind: "heal", at: this.nowMs, id: this.cutId, links: this.cuts });
    this.cuts = [];
  }

  /** Delays messages from one server to another; 0 removes the delay. */
  slow(from: NodeId, to: NodeId, delayMs: number): void {
    this.members.get(from)!.tell({ kind: "slow", node: to, delayMs });
    this.events.push({ kind: "condition", at: this.nowMs, node: from, what: `sends to ${to} ${delayMs} ms later` });
  }

  /** @throws RangeError where this protocol has no clients, or a load runs */
  async startLoad(load: LoadOptions): Promise<void> {
    const { client, name } = this.entry;
    if (client === undefined) throw new RangeError(noClients(name));
    if (this.members.get(loadProcess)?.up) throw new RangeError("a load runs already; stop it first");
    if (this.load !== undefined) throw new RangeError("a load has run; its clients' numbers are used up");
    this.load = load;
    const names = clientNames(load.clients);
    for (const one of names) this.protocols[one] = client(this.servers, operationsOf(one, load), load.pauseMs);
    await this.open(loadProcess, { kind: "load", load }, names);
    this.routeAll();
    this.members.get(loadProcess)!.tell({ kind: "start" });
  }

  async stopLoad(): Promise<void> {
    await this.members.get(loadProcess)?.stop();
  }

  /** How many operations the load's clients have completed. */
  get completed(): number {
    return this.members.get(loadProcess)?.status?.counts.completed ?? 0;
  }

  /**
   * Reads these keys, one after the other, and waits until all have been read. False where that did not happen in time.
   */
  async readAll(keys: readonly string[], withinMs: number): Promise<boolean> {
    const operations = keys.map((key) => ({ kind: "get" as const, key }));
    const isDone = ({ counts }: HostStatus): boolean => counts.completed === keys.length;
    const status = await this.visit(readerName(++this.readers), { kind: "operations", operations }, withinMs, isDone);
    return status !== undefined && isDone(status);
  }

  /**
   * Has a new client ask for one operation. Undefined where no answer came in time: the client then gives up.
   * @throws RangeError where this protocol has no clients
   */
  async request(operation: KeyValueOperation, withinMs: number): Promise<Data | undefined> {
    if (this.entry.client === undefined) throw new RangeError(noClients(this.entry.name));
    const node = typistName(++this.typists);
    this.typedKeys.add(operation.key);
    const errand = { kind: "operations", operations: [operation] } as const;
    return (await this.visit(node, errand, withinMs, ({ counts }) => counts.completed > 0))?.results?.[node];
  }

  /** Sends a message from a new node, and waits for the first replies. */
  async send(to: NodeId, message: Data, withinMs: number): Promise<Replies> {
    const node = typistName(++this.typists);
    const status = await this.visit(
      node,
      { kind: "message", to, message },
      withinMs,
      ({ counts }) => counts.delivered > 0,
    );
    return (status?.nodes[node]?.view.fields?.["replies"] ?? []) as Replies;
  }

  /** Runs a short-lived client until it is done or times out. @returns its last status */
  private async visit(
    node: NodeId,
    errand: Errand,
    withinMs: number,
    isDone: (status: HostStatus) => boolean,
  ): Promise<HostStatus | undefined> {
    this.protocols[node] = visitorFor(this.entry, this.servers, errand);
    await this.open(node, { kind: "visitor", node, errand }, [node]);
    const member = this.members.get(node);
    // The cluster has ended meanwhile.
    if (member === undefined) return undefined;
    this.routeAll();
    // A server needs the new client's address before it can reply.
    await this.look();
    member.tell({ kind: "start" });
    const deadline = this.nowMs + withinMs;
    do {
      await new Promise((resolve) => setTimeout(resolve, 20));
      await member.look();
    } while (member.up && this.nowMs < deadline && !(member.status && isDone(member.status)));
    await member.stop();
    return member.status;
  }

  /** Ends every process: gracefully if `orderly`, otherwise with SIGKILL. */
  async end(orderly: boolean): Promise<void> {
    this.ending.abort();
    await Promise.all(this.all.map((member) => (orderly ? member.stop() : member.kill())));
  }

  /** Merges the traces of all processes. Call it after `end`. */
  async merged(): Promise<Traced> {
    const traces: ProcessTrace[] = [{ format: "distlab trace 1", process: "cluster", nodes: [], events: this.events }];
    for (const name of await this.traceFiles()) {
      traces.push(parseTraceFile(await readFile(join(this.options.folder, name), "utf8"), name));
    }
    const trace: Trace = mergeTraces(traces, { nodes: this.servers, origin: `${this.entry.name}, real processes` });
    return { trace, protocols: this.protocols };
  }

  /** Each start of a process writes a new trace file; they are read in the order in which they were written. */
  private async traceFiles(): Promise<readonly string[]> {
    const there = new Set(await readdir(this.options.folder));
    const names = [...this.lives].flatMap(([process, lives]) =>
      Array.from({ length: lives }, (_, index) => traceFileName(process, index + 1)),
    );
    return names.filter((name) => there.has(name));
  }

  async removeFiles(): Promise<void> {
    await rm(this.options.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private async open(process: string, part: Part, nodes: readonly NodeId[]): Promise<void> {
    const { folder, entry, trace = "all", groupCommit = true, onNews, onRemark } = this.options;
    const life = (this.lives.get(process) ?? 0) + 1;
    this.lives.set(process, life);
    for (const node of nodes) this.processOf[node] = process;
    const { epochMs, id: cluster } = this;
    const spec = {
      protocol: this.entry.name,
      module: this.entry.module,
      servers: this.options.nodes,
      part,
      process,
      cluster,
      folder,
      life,
      epochMs,
      trace,
      groupCommit,
    };
    const member = await Member.start(spec, entry, {
      onEnd: ({ failure }, how) => {
        this.events.push({ kind: "crash", at: this.nowMs, node: nodes[0]! });
        (failure === undefined ? onRemark : onNews)?.(`${process} ended: ${how}`);
      },
      onPrint: (line) => onRemark?.(`${process}: ${line}`),
    });
    // The cluster may have been shut down while this process was starting.
    if (this.ending.signal.aborted) return member.kill();
    this.members.set(process, member);
    if (this.cuts.length > 0) member.tell({ kind: "cut", links: this.cuts });
  }

  private routeAll(): void {
    const addresses = Object.fromEntries([...this.members].map(([name, { address }]) => [name, address!]));
    for (const member of this.all) member.tell({ kind: "route", directory: { addresses, processOf: this.processOf } });
  }
}
