/** A call's trip: to the machine that has its key, through that machine's queue, and back to the handler. */
import type { Millis } from "../../base/protocol";
import { fixedMs } from "../limits";
import { close, openSpan } from "../recording";
import type { Span } from "../recording";
import type { Caller, WaitReason } from "../result";
import type { CacheServer } from "./cache";
import type { Call } from "./handler-api";
import type { Copy, Writer } from "./database";
import type { Deployment } from "./deployment";
import type { Machine, Work } from "./machine";
import type { Task, Wait } from "./run-handlers";
import { ownerOf, Value } from "./versioned-values";
import type { Timed, World } from "./world";

const callerOf = ({ plan }: Machine): Caller =>
  plan.part === "workers" ? "workers" : plan.isOverseas ? "overseas web" : "web";

/**
 * One call of a handler, from `send` until its reply. The same object is the `Work` in the machine's queue, the
 * handler's `Wait`, a shard's `Writer`, and a `Timed` event: `fire` runs when the call arrives, and again when its
 * reply does.
 */
export class Trip implements Work, Wait, Writer, Timed {
  machine: Machine;
  /** The initial values of `meanMs` and `distanceMs` are never used: `send` sets both. */
  meanMs: Millis = 0.5;
  reason: WaitReason = "line";
  readonly sinceMs: Millis;
  private distanceMs: Millis = 0.5;
  private wasLost = false;
  private span: Span | undefined = undefined;
  private reply: Value | string | undefined = undefined;

  constructor(
    private readonly world: World,
    private readonly deployment: Deployment,
    private readonly call: Call,
    private readonly task: Task,
  ) {
    this.machine = task.attempt.machine;
    this.sinceMs = world.nowMs;
  }

  get line(): number {
    return this.call.line;
  }

  /** Whether the work is done on the machine that runs the handler. */
  private get isLocal(): boolean {
    return this.machine === this.task.attempt.machine;
  }

  send(): void {
    const { attempt } = this.task;
    this.route();
    if (!this.wasLost) attempt.waitFor(this);
    this.distanceMs = attempt.machine.distanceTo(this.machine);
    if (attempt.spans) {
      this.span = openSpan(attempt.spans, this.call.kind, this.machine.plan.id, this.world.nowMs);
      this.span.arrivedMs = this.world.nowMs + this.distanceMs;
    }
    if (this.isLocal) this.machine.addOwn(this);
    else this.travel(this.distanceMs);
  }

  fire(): void {
    const { machine, task } = this;
    if (this.reply !== undefined) return task.runner.resume(task, this.reply);
    const caller = callerOf(task.attempt.machine);
    machine.count(caller, this.meanMs);
    if (this.wasLost) machine.countResent(caller);
    if (this.call.kind === "cache.set" || this.call.kind === "cache.delete") machine.countUpdate(caller);
    if (!machine.isUp) this.lost();
    else if (machine.admit()) machine.add(this);
    else this.refuse();
  }

  isLate(): boolean {
    return !this.task.isAlive || this.world.nowMs >= this.task.attempt.lateFromMs;
  }

  begun(workMs: Millis): void {
    if (this.span) this.span.begunMs = this.world.nowMs;
    const queuedMs = this.world.nowMs - this.sinceMs - this.distanceMs;
    if (!this.wasLost)
      this.reason = 2 * this.distanceMs > queuedMs + workMs ? "distance" : queuedMs > workMs ? "line" : "work";
  }

  done(): void {
    const { machine, call } = this;
    if (!this.isLocal) machine.countFinished();
    if (call.kind !== "db.write") return this.answer(this.perform());
    const { shard } = machine.software as Copy;
    if (shard.primary.machine !== machine) {
      machine.held -= 1;
      return this.lost();
    }
    shard.write(call.item!, this);
    if (this.reply === undefined)
      this.task.attempt.waitFor({ machine, reason: "copies", line: call.line, sinceMs: this.world.nowMs });
  }

  confirmed(): void {
    this.answer("ok");
  }

  dropped(): void {
    close(this.span, "expired", this.world.nowMs);
    if (!this.isLocal) this.machine.held -= 1;
    this.refuse();
  }

  lost(): void {
    close(this.span, "lost", this.world.nowMs);
    if (this.world.overrides.skipsDown && this.machine.plan.part === "cache") return this.refuse();
    if (this.world.overrides.skipsDown && this.call.source !== "primary") {
      this.call.source = "primary";
      return this.send();
    }
    this.reason = "down";
    this.wasLost = true;
    this.world.after(fixedMs.resend, () => {
      if (this.task.isAlive) this.send();
    });
  }

  private route(): void {
    const { call, deployment, task } = this;
    const { isOverseas } = task.attempt.machine.plan;
    if (call.kind === "process") this.meanMs = call.item!.processMs;
    else if (call.kind === "db.read" || call.kind === "db.write") {
      this.machine = ownerOf(call.key, deployment.shards).readerFor(call.source, isOverseas).machine;
      this.meanMs = call.kind === "db.read" ? this.world.scenario.readMs : this.world.scenario.writeMs;
    } else if (call.kind === "queue.put") {
      this.machine = deployment.queue?.machine ?? task.runner.fail(task, "queue.put is called, but parts has no queue");
      this.meanMs = fixedMs.queueWork;
    } else {
      const [near, far] = isOverseas ? [deployment.overseas, deployment.home] : [deployment.home, deployment.overseas];
      const caches = near!.caches.length > 0 ? near!.caches : (far?.caches ?? []);
      if (caches.length === 0) task.runner.fail(task, `${call.kind} is called, but parts has no cache`);
      this.machine = ownerOf(call.key, caches).machine;
      this.meanMs = fixedMs.cacheWork;
    }
  }

  private perform(): Value | string {
    const { kind, key, item, ms } = this.call;
    if (kind === "db.read") return (this.machine.software as Copy).read(key);
    if (kind === "process") return new Value(item!.key, item!.version, 0, item!.write);
    if (kind === "queue.put") return this.deployment.queue!.put(item!, this.task.attempt.jobSpans);
    const cache = this.machine.software as CacheServer;
    if (kind === "cache.get") {
      const hit = cache.get(key);
      return hit && this.world.overrides.freshCache
        ? ownerOf(key, this.deployment.shards).primary.read(key)
        : (hit ?? "miss");
    }
    if (kind === "cache.set") cache.set(key, item!, this.world.overrides.noExpiry ? Infinity : ms);
    else cache.delete(key);
    return "ok";
  }

  private answer(reply: Value | string): void {
    if (!this.isLocal) this.machine.held -= 1;
    if (reply === "busy") return this.refuse();
    if (reply === "miss") this.task.attempt.hadSetback = true;
    close(this.span, reply === "miss" ? "miss" : "ok", this.world.nowMs);
    this.reply = reply;
    this.travel(this.distanceMs);
  }

  private refuse(): void {
    close(this.span, "rejected", this.world.nowMs);
    this.reason = "full";
    this.task.attempt.hadSetback = true;
    this.reply = this.call.kind === "cache.get" ? "miss" : "busy";
    this.travel(this.distanceMs + fixedMs.refusal);
  }

  private travel(ms: Millis): void {
    if (ms === 0) this.fire();
    else this.world.schedule(this.world.nowMs + ms, this);
  }
}
