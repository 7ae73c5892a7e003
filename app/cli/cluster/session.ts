/** Executes the commands of `distlab cluster`, one at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Data, KeyValueOperation } from "distlab";
import type { Cluster } from "../../cluster/cluster";
import { commandHelp, parseCommand } from "../../cluster/commands";
import type { ClusterCommand } from "../../cluster/commands";
import { keysOf } from "../../cluster/operations";
import { lookRows } from "../../cluster/view";
import type { ClusterLook } from "../../cluster/view";
import type { Context } from "../context";
import { CommandError, UsageError } from "../errors";
import { columns } from "../terminal";

/** The timeout for `wait for …` and for the reads with which `check` ends a session. */
const waitTimeoutMs = 60_000;

/** The timeouts for the result of `put`, `get` or `append`, and for a reply to `send`, which may never come. */
const requestTimeoutMs = 5000;
const replyTimeoutMs = 2000;

/** The maximum number of operations per client of the `load` command, which is enough for hours. */
const maxOperations = 20_000;

export class Session {
  /** Receives status messages in an interactive session. Without it, they go to stderr. */
  onTell: ((text: string) => void) | undefined;
  /** The user's requests and their results, for `--json`. An operation without an answer has no result. */
  readonly answers: { readonly asked: Data; readonly result?: Data }[] = [];
  /** Whether the final reads of `check` timed out, although all faults were healed. */
  isMute = false;
  private over = false;
  private readonly interruption = new AbortController();
  private before: ClusterLook | undefined;

  constructor(
    readonly cluster: Cluster,
    private readonly context: Context,
    private readonly quiet: boolean,
  ) {}

  get isOver(): boolean {
    return this.over;
  }

  /** Aborts the running command, and stops all processes immediately. */
  interrupt(): void {
    this.over = true;
    this.interruption.abort();
    void this.cluster.end(false);
  }

  tell(text: string): void {
    if (this.onTell !== undefined) this.onTell(text);
    else if (!this.quiet) this.context.error.line(text);
  }

  /** @throws CommandError that names the line that failed */
  async runAll(script: readonly ScriptLine[]): Promise<void> {
    for (const { number, text, command } of script) {
      if (this.over) return;
      this.tell(`> ${text}`);
      await this.run(command).catch((error: unknown) => {
        if (!this.over) throw new CommandError(`line ${number}, ${text}: ${(error as Error).message}`);
      });
    }
  }

  async run(command: ClusterCommand): Promise<void> {
    const { cluster } = this;
    switch (command.kind) {
      case "crash":
      case "pause":
      case "resume":
      case "restart":
        return this.toNode(command.kind, command.node);
      case "request":
        return this.request(command.operation);
      case "send":
        return this.send(command.node, command.message);
      case "partition":
        return this.partition(command.groups);
      case "heal":
        return cluster.heal();
      case "slow":
        await cluster.look();
        return cluster.slow(cluster.resolve(command.from), cluster.resolve(command.to), command.delayMs);
      case "load":
        return this.load(command.clients);
      case "stop load":
        return cluster.stopLoad();
      case "wait":
        return this.wait(command.milliseconds);
      case "wait for role":
        return this.until(`a ${command.role}`, () => this.hasRole(command.role));
      case "wait for operations":
        return this.until(`${command.operations} operations`, () => cluster.completed >= command.operations);
      case "status":
        return this.printStatus();
      case "help":
        return this.tell(commandHelp);
      case "check":
        return this.check();
      case "quit":
        this.over = true;
    }
  }

  private async request(operation: KeyValueOperation): Promise<void> {
    const result = await this.cluster.request(operation, requestTimeoutMs);
    this.answers.push({ asked: operation, ...(result === undefined ? {} : { result }) });
    const isRead = operation.kind === "get";
    if (result !== undefined) this.answer(isRead ? JSON.stringify(result) : "ok");
    else
      this.answer(
        `no answer within ${requestTimeoutMs / 1000} s${isRead ? "" : "; it may have taken effect, or still do so"}`,
      );
  }

  private async send(name: string, message: Data): Promise<void> {
    await this.cluster.look();
    const replies = await this.cluster.send(this.cluster.resolve(name), message, replyTimeoutMs);
    this.answers.push({ asked: message, result: replies });
    for (const reply of replies) this.answer(`${reply.from}: ${JSON.stringify(reply.message)}`);
    if (replies.length === 0) this.answer(`no reply within ${replyTimeoutMs / 1000} s`);
  }

  /** Prints a command's result: in the interactive view, or on stdout for a script. */
  private answer(text: string): void {
    if (this.over) return;
    if (this.onTell !== undefined) this.onTell(`  ${text}`);
    else if (!this.quiet) this.context.out.line(text);
  }

  private async wait(milliseconds: number): Promise<void> {
    // An interrupt aborts the sleep, and is handled elsewhere.
    await sleep(milliseconds, undefined, { signal: this.interruption.signal }).catch(() => undefined);
  }

  private async toNode(kind: "crash" | "pause" | "resume" | "restart", name: string): Promise<void> {
    const { cluster } = this;
    if (!cluster.servers.includes(name)) await cluster.look();
    const node = cluster.resolve(name);
    await cluster[kind](node);
    if (node !== name) this.tell(`  ${name} is ${node}`);
  }

  private async partition(groups: readonly (readonly string[])[]): Promise<void> {
    await this.cluster.look();
    const nodeGroups = groups.map((group) => group.map((name) => this.cluster.resolve(name)));
    const nodes = nodeGroups.flat();
    const duplicate = nodes.find((node, index) => nodes.indexOf(node) !== index);
    if (duplicate !== undefined) throw new RangeError(`${duplicate} is in two groups`);
    this.cluster.partition(nodeGroups);
  }

  private load(clients: number): Promise<void> {
    const pauseMs = [5, 25] as const;
    return this.cluster.startLoad({ clients, seed: 1, operations: maxOperations, pauseMs, kind: "mixed" });
  }

  private hasRole(role: string): boolean {
    try {
      this.cluster.resolve(role);
      return true;
    } catch {
      return false;
    }
  }

  private async until(description: string, condition: () => boolean): Promise<void> {
    const { cluster } = this;
    const deadline = cluster.nowMs + waitTimeoutMs;
    for (;;) {
      await cluster.look();
      if (condition() || this.over) return;
      if (cluster.nowMs > deadline) throw new Error(`there was no ${description} within ${waitTimeoutMs / 1000} s`);
      await sleep(50);
    }
  }

  /** Heals all faults, reads every key, and ends the session. */
  private async check(): Promise<void> {
    const { cluster } = this;
    await cluster.stopLoad();
    cluster.heal();
    for (const node of cluster.servers) {
      const member = cluster.member(node)!;
      if (!member.up) await cluster.restart(node);
      else if (member.paused) cluster.resume(node);
    }
    const keys = [...new Set([...(cluster.load === undefined ? [] : keysOf(cluster.load)), ...cluster.typedKeys])];
    if (keys.length > 0) this.tell("  all faults are healed; reading every key once more");
    if (keys.length > 0 && !(await cluster.readAll(keys, waitTimeoutMs))) {
      this.isMute = true;
      if (!this.over)
        this.tell(
          "after all faults were healed, the cluster did not answer the last reads; only the earlier answers are judged",
        );
    }
    this.over = true;
  }

  /** Fetches every process's status, and formats it as a table. */
  async look(): Promise<readonly string[]> {
    const { cluster } = this;
    await cluster.look();
    const snapshot: ClusterLook = {
      atMs: cluster.nowMs,
      processes: cluster.all
        .filter(({ up, spec }) => up || spec.part.kind === "server")
        .map(({ spec, pid, up, paused, status }) => {
          return { process: spec.process, pid, condition: up ? (paused ? "paused" : "up") : "down", status };
        }),
    };
    const rows = lookRows(snapshot, this.before);
    this.before = snapshot;
    return columns(rows);
  }

  private async printStatus(): Promise<void> {
    const lines = await this.look();
    if (this.onTell === undefined && !this.quiet) for (const line of lines) this.context.out.line(line);
  }
}

/** A parsed command of a script. */
export interface ScriptLine {
  readonly number: number;
  readonly text: string;
  readonly command: ClusterCommand;
}

/**
 * Parses a whole script before any of it runs.
 * @throws UsageError that names the invalid line
 */
export function parseScript(lines: readonly string[]): readonly ScriptLine[] {
  return lines.flatMap((line, index) => {
    const [number, text] = [index + 1, line.trim()];
    try {
      const command = parseCommand(line);
      return command === undefined ? [] : [{ number, text, command }];
    } catch (error) {
      throw new UsageError(`line ${number}, ${text}: ${(error as Error).message}`);
    }
  });
}
