/** The faults that the adversary can inject now. Each respects the limits, and does nothing where it is not allowed. */
import { exp, log } from "../math";
import type { Millis, NodeId } from "../protocol";
import { crash, createRandom, cutLinks, holdLinks, pause } from "../sim";
import type { LiveRun, Random } from "../sim";
import type { Limits } from "./options";

/** The roles of a node that the others depend on. */
const leading: ReadonlySet<string | undefined> = new Set(["leader", "primary", "coordinator", "commander", "holder"]);

export class Attacks {
  readonly random: Random;
  private stopsLeft: number;

  constructor(
    readonly run: LiveRun,
    readonly limits: Limits,
  ) {
    this.random = createRandom(run.seed, "adversary");
    this.stopsLeft = limits.stopsMax;
  }

  /** Whether the time for faults is over. */
  get isCalm(): boolean {
    return this.run.soonMs >= this.limits.untilMs;
  }

  /** A log-uniform random duration between two fractions of the fault period. */
  duration(least: number, most: number): Millis {
    const share = least * exp(this.random.next() * log(most / least));
    return Math.ceil(share * this.limits.spanMs * 10) / 10;
  }

  /** A random duration that is too short to trigger a timeout. */
  moment(): Millis {
    return this.duration(1 / 5000, 1 / 80);
  }

  /** A server that believes that it leads, if there is one. */
  leader(): NodeId | undefined {
    const leaders = this.limits.servers.filter((node) => leading.has(this.run.view(node)?.role));
    return leaders.length > 0 ? this.random.pick(leaders) : undefined;
  }

  /** How a crash of this node would end: with a restart after about `forMs`, or not at all. Undefined: it may not crash. */
  downtime(node: NodeId, forMs: Millis): { readonly restartAfterMs?: Millis } | undefined {
    const { run, limits } = this;
    if (this.isCalm || !limits.victims.includes(node) || !run.isUp(node)) return undefined;
    if (limits.restarts) return { restartAfterMs: Math.min(forMs, limits.untilMs - run.soonMs) };
    if (this.stopsLeft === 0 || !limits.servers.includes(node)) return undefined;
    this.stopsLeft -= 1;
    return {};
  }

  crash(node: NodeId, forMs: Millis): void {
    const down = this.downtime(node, forMs);
    if (!down) return;
    const { atMs, untilMs: restartAtMs } = this.window(forMs);
    this.run.inject(crash(node, down.restartAfterMs === undefined ? { atMs } : { atMs, restartAtMs }));
  }

  pause(node: NodeId, forMs: Millis): void {
    if (this.isCalm || !this.limits.delays || !this.limits.victims.includes(node)) return;
    this.run.inject(pause(node, this.window(forMs)));
  }

  /** Messages from the first nodes to the second are lost, or they wait; by default also those in the other direction. */
  separate(from: readonly NodeId[], to: readonly NodeId[], forMs: Millis, bothWays = true): void {
    const { loss, delays } = this.limits;
    if (this.isCalm || from.length === 0 || to.length === 0 || !(loss || delays)) return;
    const fault = loss && (!delays || this.random.chance(0.75)) ? cutLinks : holdLinks;
    const { atMs, untilMs: healAtMs } = this.window(forMs);
    this.run.inject(fault(from, to, { atMs, healAtMs }));
    if (bothWays) this.run.inject(fault(to, from, { atMs, healAtMs }));
  }

  /**
   * Separates these servers from the other servers. Sometimes each client is on one side; otherwise clients reach all
   * servers.
   */
  isolate(some: readonly NodeId[], forMs: Millis): void {
    const { servers, clients } = this.limits;
    const side = [...some];
    const rest = servers.filter((node) => !some.includes(node));
    if (this.random.chance(0.3)) for (const client of clients) (this.random.chance(0.5) ? side : rest).push(client);
    this.separate(side, rest, forMs);
  }

  private window(forMs: Millis): { readonly atMs: Millis; readonly untilMs: Millis } {
    const atMs = this.run.soonMs;
    return { atMs, untilMs: Math.min(Math.round((atMs + forMs) * 100) / 100, this.limits.untilMs) };
  }
}
