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
  /** The number of servers. */
  readonly nodes: number;
  /** The folder for the processes' files. It is created if needed; the caller removes it. */
  readonly folder: string;
  /** The path of the script that each process runs (the build of process.ts). */
  readonly entry: string;
  readonly trace?: TraceLevel;
  /** Whether pending saves share one fsync. Default true. */
  readonly groupCommit?: boolean;
  /** Called with a message when a process fails. */
  readonly onNews?: (message: string) => void;
  /** Called with other messages: a line that a process printed, or that it was killed from outside. */
  readonly onRemark?: (message: string) => void;
}

/** The name of the process in which a load's clients run. */
const loadProcessName = "clients";

const noClientsMessage = (name: string): string =>
  `${name} has no clients; raft has, and so has a store. To send it a message, type send <node> <JSON>`;

export class Cluster {
  readonly entry: ClusterProtocol;
  readonly servers: readonly NodeId[];
  /** The current or most recent client workload. */
  load: LoadOptions | undefined;
  /** The keys that the user's `put`, `append` and `get` commands have touched. */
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
    const server = this.servers.find((node) => {
      const member = this.members.get(node)!;
      return member.up && !member.paused && member.status?.nodes[node]?.view.role === name;
    });
    if (server === undefined) {
      throw new RangeError(`there is no node ${name}, and none of that role; the nodes are ${this.servers.join(", ")}`);
    }
    return server;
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

  /** @throws RangeError if this protocol has no clients, or a load has already been started */
  async startLoad(load: LoadOptions): Promise<void> {
    const { client, name } = this.entry;
    if (client === undefined) throw new RangeError(noClientsMessage(name));
    if (this.members.get(loadProcessName)?.up) throw new RangeError("a load runs already; stop it first");
    if (this.load !== undefined) throw new RangeError("a load has run; its clients' numbers are used up");
    this.load = load;
    const names = clientNames(load.clients);
    for (const clientName of names)
      this.protocols[clientName] = client(this.servers, operationsOf(clientName, load), load.pauseMs);
    await this.open(loadProcessName, { kind: "load", load }, names);
    this.routeAll();
    this.members.get(loadProcessName)!.tell({ kind: "start" });
  }

  async stopLoad(): Promise<void> {
    await this.members.get(loadProcessName)?.stop();
  }

  /** How many operations the load's clients have completed. */
  get completed(): number {
    return this.members.get(loadProcessName)?.status?.counts.completed ?? 0;
  }

  /** Reads these keys one after the other. Returns false if the reads time out. */
  async readAll(keys: readonly string[], timeoutMs: number): Promise<boolean> {
    const operations = keys.map((key) => ({ kind: "get" as const, key }));
    const isDone = ({ counts }: HostStatus): boolean => counts.completed === keys.length;
    const status = await this.visit(readerName(++this.readers), { kind: "operations", operations }, timeoutMs, isDone);
    return status !== undefined && isDone(status);
  }

  /**
   * Executes one operation through a new client. Returns its result, or undefined after a timeout.
   * @throws RangeError if this protocol has no clients
   */
  async request(operation: KeyValueOperation, timeoutMs: number): Promise<Data | undefined> {
    if (this.entry.client === undefined) throw new RangeError(noClientsMessage(this.entry.name));
    const node = typistName(++this.typists);
    this.typedKeys.add(operation.key);
    const task = { kind: "operations", operations: [operation] } as const;
    return (await this.visit(node, task, timeoutMs, ({ counts }) => counts.completed > 0))?.results?.[node];
  }

  /** Sends a message from a new node, and waits for the first replies. */
  async send(to: NodeId, message: Data, timeoutMs: number): Promise<Replies> {
    const node = typistName(++this.typists);
    const status = await this.visit(
      node,
      { kind: "message", to, message },
      timeoutMs,
      ({ counts }) => counts.delivered > 0,
    );
    return (status?.nodes[node]?.view.fields?.["replies"] ?? []) as Replies;
  }

  /** Runs a short-lived client until it is done or times out. @returns its last status */
  private async visit(
    node: NodeId,
    task: Errand,
    timeoutMs: number,
    isDone: (status: HostStatus) => boolean,
  ): Promise<HostStatus | undefined> {
    this.protocols[node] = visitorFor(this.entry, this.servers, task);
    await this.open(node, { kind: "visitor", node, errand: task }, [node]);
    const member = this.members.get(node);
    // The cluster has ended meanwhile.
    if (member === undefined) return undefined;
    this.routeAll();
    // A server needs the new client's address before it can reply.
    await this.look();
    member.tell({ kind: "start" });
    const deadline = this.nowMs + timeoutMs;
    do {
      await new Promise((resolve) => setTimeout(resolve, 20));
      await member.look();
    } while (member.up && this.nowMs < deadline && !(member.status && isDone(member.status)));
    await member.stop();
    return member.status;
  }

  /** Ends every process. A graceful stop completes the traces; otherwise the processes get SIGKILL. */
  async end(graceful: boolean): Promise<void> {
    this.ending.abort();
    await Promise.all(this.all.map((member) => (graceful ? member.stop() : member.kill())));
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
    const existingFiles = new Set(await readdir(this.options.folder));
    const names = [...this.lives].flatMap(([process, startCount]) =>
      Array.from({ length: startCount }, (_, index) => traceFileName(process, index + 1)),
    );
    return names.filter((name) => existingFiles.has(name));
  }

  async removeFiles(): Promise<void> {
    await rm(this.options.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  private async open(process: string, job: Part, nodes: readonly NodeId[]): Promise<void> {
    const { folder, entry, trace = "all", groupCommit = true, onNews: onFailure, onRemark: onLog } = this.options;
    const incarnation = (this.lives.get(process) ?? 0) + 1;
    this.lives.set(process, incarnation);
    for (const node of nodes) this.processOf[node] = process;
    const { epochMs, id: cluster } = this;
    const spec = {
      protocol: this.entry.name,
      module: this.entry.module,
      servers: this.options.nodes,
      part: job,
      process,
      cluster,
      folder,
      life: incarnation,
      epochMs,
      trace,
      groupCommit,
    };
    const member = await Member.start(spec, entry, {
      onEnd: ({ failure }, reason) => {
        this.events.push({ kind: "crash", at: this.nowMs, node: nodes[0]! });
        (failure === undefined ? onLog : onFailure)?.(`${process} ended: ${reason}`);
      },
      onPrint: (line) => onLog?.(`${process}: ${line}`),
    });
    // The cluster may have been shut down while this process was starting.
    if (this.ending.signal.aborted) return member.kill();
    this.members.set(process, member);
    if (this.cuts.length > 0) member.tell({ kind: "cut", links: this.cuts });
  }

  /** Sends every process the current addresses of all processes. */
  private routeAll(): void {
    const addresses = Object.fromEntries([...this.members].map(([name, { address }]) => [name, address!]));
    for (const member of this.all) member.tell({ kind: "route", directory: { addresses, processOf: this.processOf } });
  }
}
