/** A cluster of real processes: starts them, injects faults, and merges their traces. */
import { randomUUID } from "node:crypto";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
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
import { findProtocol } from "./built-in-protocols";
import type { ClusterProtocol } from "./built-in-protocols";
import type { ProcessJob, TraceLevel } from "./ipc-messages";
import { Member } from "./member";
import { clientNames, operationsOf, readerName, commandClientName } from "./workload";
import type { LoadOptions } from "./workload";
import { oneShotClient } from "./one-shot-client";
import type { ClientTask, Replies } from "./one-shot-client";

export interface ClusterOptions {
  /** The name of a built-in protocol, or any other protocol. */
  readonly protocol: string | ClusterProtocol;
  /** The number of servers. */
  readonly nodes: number;
  /** The folder for the processes' files. It is created if needed; the caller removes it. */
  readonly folder: string;
  /** The path of the script that each process runs (the build of process.ts). */
  readonly entry: string;
  /** Which events the processes record. Default "all". */
  readonly trace?: TraceLevel;
  /** Whether pending saves share one fsync. Default true. */
  readonly groupCommit?: boolean;
  /** Called with a message when a process fails. */
  readonly onFailure?: (message: string) => void;
  /** Called with other messages: a line that a process printed, or that it was killed from outside. */
  readonly onLog?: (message: string) => void;
}

/** The name of the process in which the workload's clients run. */
const loadProcessName = "clients";

const noClientsMessage = (name: string): string =>
  `${name} has no clients; raft has, and so has a store. To send it a message, type send <node> <JSON>`;

export class Cluster {
  readonly protocol: ClusterProtocol;
  readonly servers: readonly NodeId[];
  /** The current or most recent client workload. */
  load: LoadOptions | undefined;
  /** The keys that the user's `put`, `append` and `get` commands have touched. */
  readonly typedKeys = new Set<string>();
  /** The protocol that each node runs, clients included. */
  private readonly protocols: { [node: NodeId]: AnyProtocol };
  /** The handle of each process, by process name. A server's process is named after its node. */
  private readonly members = new Map<string, Member>();
  /** How often each process has been started, by process name. */
  private readonly startCounts = new Map<string, number>();
  /** The name of the process that hosts each node. */
  private readonly processOf: { [node: NodeId]: string } = {};
  /** Fault events, which only this controlling process can record. */
  private readonly events: TraceEvent[] = [];
  private readonly id: string = randomUUID();
  /** The clock reading at which the cluster started. */
  private readonly epochMs = machineClock();
  /** The directed links that the current partition blocks. */
  private cutLinks: readonly (readonly [NodeId, NodeId])[] = [];
  /** The number of the latest partition, which pairs its "cut" and "heal" events. */
  private cutId = 0;
  /** The number of clients that `readAll` has started, for naming the next one. */
  private readerCount = 0;
  /** The number of clients that `request` and `send` have started, for naming the next one. */
  private commandClientCount = 0;
  private readonly shutdown = new AbortController();

  private constructor(readonly options: ClusterOptions) {
    this.protocol = typeof options.protocol === "string" ? findProtocol(options.protocol) : options.protocol;
    this.protocols = { ...this.protocol.servers(options.nodes) };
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
      await Promise.all(cluster.servers.map((node) => cluster.startProcess(node, { kind: "server", node }, [node])));
      cluster.broadcastRoutes();
      // A status round trip ensures that every process has its routes before the first message.
      await cluster.refreshStatus();
      for (const node of cluster.servers) cluster.members.get(node)!.send({ kind: "start" });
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
  get shutdownSignal(): AbortSignal {
    return this.shutdown.signal;
  }

  /** The handle of a server's process. */
  member(node: NodeId): Member | undefined {
    return this.members.get(node);
  }

  /** The processes, servers first. */
  get processes(): readonly Member[] {
    const names = [...new Set([...this.servers, ...this.members.keys()])];
    return names.flatMap((name) => this.members.get(name) ?? []);
  }

  /** Refreshes the status of every running process. */
  async refreshStatus(): Promise<void> {
    await Promise.all(this.processes.map((member) => member.refreshStatus()));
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
    await this.startProcess(node, { kind: "server", node }, [node]);
    this.broadcastRoutes();
    this.members.get(node)!.send({ kind: "start" });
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
    if (this.cutLinks.length > 0) this.heal();
    const links = groups.flatMap((group) =>
      groups
        .filter((other) => other !== group)
        .flatMap((other) => group.flatMap((from) => other.map((to) => [from, to] as const))),
    );
    this.cutLinks = links;
    this.cutId += 1;
    this.events.push({ kind: "cut", at: this.nowMs, id: this.cutId, links, groups });
    for (const member of this.processes) member.send({ kind: "cut", links });
  }

  heal(): void {
    if (this.cutLinks.length === 0) return;
    for (const member of this.processes) member.send({ kind: "cut", links: [] });
    this.events.push({ kind: "heal", at: this.nowMs, id: this.cutId, links: this.cutLinks });
    this.cutLinks = [];
  }

  /** Delays messages from one server to another; 0 removes the delay. */
  slow(from: NodeId, to: NodeId, delayMs: number): void {
    this.members.get(from)!.send({ kind: "slow", node: to, delayMs });
    // A "condition" event is a free-text note in the trace.
    this.events.push({ kind: "condition", at: this.nowMs, node: from, what: `sends to ${to} ${delayMs} ms later` });
  }

  /** @throws RangeError if this protocol has no clients, or a load has already been started */
  async startLoad(load: LoadOptions): Promise<void> {
    const { client, name } = this.protocol;
    if (client === undefined) throw new RangeError(noClientsMessage(name));
    if (this.members.get(loadProcessName)?.up) throw new RangeError("a load runs already; stop it first");
    if (this.load !== undefined) throw new RangeError("a load has run; its clients' numbers are used up");
    this.load = load;
    const names = clientNames(load.clients);
    for (const clientName of names)
      this.protocols[clientName] = client(this.servers, operationsOf(clientName, load), load.pauseMs);
    await this.startProcess(loadProcessName, { kind: "load", load }, names);
    this.broadcastRoutes();
    this.members.get(loadProcessName)!.send({ kind: "start" });
  }

  async stopLoad(): Promise<void> {
    await this.members.get(loadProcessName)?.stop();
  }

  /** How many operations the load's clients have completed. */
  get completedOperations(): number {
    return this.members.get(loadProcessName)?.status?.counts.completed ?? 0;
  }

  /** Reads these keys one after the other. Returns false if the reads time out. */
  async readAll(keys: readonly string[], timeoutMs: number): Promise<boolean> {
    const operations = keys.map((key) => ({ kind: "get" as const, key }));
    const isDone = ({ counts }: HostStatus): boolean => counts.completed === keys.length;
    const status = await this.runOneShotClient(
      readerName(++this.readerCount),
      { kind: "operations", operations },
      timeoutMs,
      isDone,
    );
    return status !== undefined && isDone(status);
  }

  /**
   * Executes one operation through a new client. Returns its result, or undefined after a timeout.
   * @throws RangeError if this protocol has no clients
   */
  async request(operation: KeyValueOperation, timeoutMs: number): Promise<Data | undefined> {
    if (this.protocol.client === undefined) throw new RangeError(noClientsMessage(this.protocol.name));
    const node = commandClientName(++this.commandClientCount);
    this.typedKeys.add(operation.key);
    const task = { kind: "operations", operations: [operation] } as const;
    return (await this.runOneShotClient(node, task, timeoutMs, ({ counts }) => counts.completed > 0))?.results?.[node];
  }

  /** Sends a message from a new node, and waits for the first replies. */
  async send(to: NodeId, message: Data, timeoutMs: number): Promise<Replies> {
    const node = commandClientName(++this.commandClientCount);
    const status = await this.runOneShotClient(
      node,
      { kind: "message", to, message },
      timeoutMs,
      ({ counts }) => counts.delivered > 0,
    );
    return (status?.nodes[node]?.view.fields?.["replies"] ?? []) as Replies;
  }

  /** Runs a short-lived client until it is done or times out. @returns its last status */
  private async runOneShotClient(
    node: NodeId,
    task: ClientTask,
    timeoutMs: number,
    isDone: (status: HostStatus) => boolean,
  ): Promise<HostStatus | undefined> {
    this.protocols[node] = oneShotClient(this.protocol, this.servers, task);
    await this.startProcess(node, { kind: "visitor", node, task }, [node]);
    const member = this.members.get(node);
    // The cluster has ended meanwhile.
    if (member === undefined) return undefined;
    this.broadcastRoutes();
    // A server needs the new client's address before it can reply.
    await this.refreshStatus();
    member.send({ kind: "start" });
    const deadline = this.nowMs + timeoutMs;
    do {
      await sleep(20);
      await member.refreshStatus();
    } while (member.up && this.nowMs < deadline && !(member.status && isDone(member.status)));
    await member.stop();
    return member.status;
  }

  /** Ends every process. A graceful stop completes the traces; otherwise the processes get SIGKILL. */
  async end(graceful: boolean): Promise<void> {
    this.shutdown.abort();
    await Promise.all(this.processes.map((member) => (graceful ? member.stop() : member.kill())));
  }

  /** Merges the traces of all processes. Call it after `end`. */
  async mergedTrace(): Promise<Traced> {
    const traces: ProcessTrace[] = [{ format: "distlab trace 1", process: "cluster", nodes: [], events: this.events }];
    for (const name of await this.traceFiles()) {
      traces.push(parseTraceFile(await readFile(join(this.options.folder, name), "utf8"), name));
    }
    const trace: Trace = mergeTraces(traces, { nodes: this.servers, origin: `${this.protocol.name}, real processes` });
    return { trace, protocols: this.protocols };
  }

  /** Each start of a process writes a new trace file; they are read in the order in which they were written. */
  private async traceFiles(): Promise<readonly string[]> {
    const existingFiles = new Set(await readdir(this.options.folder));
    const names = [...this.startCounts].flatMap(([process, startCount]) =>
      Array.from({ length: startCount }, (_, index) => traceFileName(process, index + 1)),
    );
    return names.filter((name) => existingFiles.has(name));
  }

  private async startProcess(process: string, job: ProcessJob, nodes: readonly NodeId[]): Promise<void> {
    const { folder, entry, trace = "all", groupCommit = true, onFailure, onLog } = this.options;
    const incarnation = (this.startCounts.get(process) ?? 0) + 1;
    this.startCounts.set(process, incarnation);
    for (const node of nodes) this.processOf[node] = process;
    const { epochMs, id: cluster } = this;
    const spec = {
      protocolName: this.protocol.name,
      module: this.protocol.module,
      serverCount: this.options.nodes,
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
    if (this.shutdown.signal.aborted) return member.kill();
    this.members.set(process, member);
    if (this.cutLinks.length > 0) member.send({ kind: "cut", links: this.cutLinks });
  }

  /** Sends every process the current addresses of all processes. */
  private broadcastRoutes(): void {
    const addresses = Object.fromEntries([...this.members].map(([name, { address }]) => [name, address!]));
    for (const member of this.processes)
      member.send({ kind: "route", directory: { addresses, processOf: this.processOf } });
  }
}
