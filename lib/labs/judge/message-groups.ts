/** Records runs without faults, and groups their messages, so that polling does not dilute the rare ones. */
import type { Millis, NodeId } from "../../protocol";
import type { LiveRun } from "../../sim";
import { kindOf } from "../../step";
import type { LabScene } from "../scene";

/** A message of a recorded run. */
export interface RecordedMessage {
  /** The seed of the recorded run. */
  readonly seed: number;
  readonly atMs: Millis;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: string;
  /** The learner's nodes in that run. */
  readonly servers: readonly NodeId[];
}

export class MessageGroups {
  /** The longest time to which a server has set a timer. */
  longestTimerMs: Millis = 0;
  private readonly byKey = new Map<string, RecordedMessage[]>();

  /** The groups, in the order in which they first occurred. */
  get all(): readonly (readonly RecordedMessage[])[] {
    return [...this.byKey.values()];
  }

  /**
   * Adds the messages that the servers of this run send and are sent. A group's messages have the same kind, the same
   * roles at both ends, and the same kind of cause, which tells apart the places in the code that send one kind.
   */
  watch(run: LiveRun, seed: number, { config: { servers }, clients = {} }: LabScene): void {
    const roleOf = (node: NodeId): string =>
      servers.includes(node) ? "a server" : Object.hasOwn(clients, node) ? "a client" : node;
    run.afterStep(({ node: from, input, effects }) => {
      const isServer = servers.includes(from);
      const cause = input.kind === "message" ? `${kindOf(input.message)} from ${roleOf(input.from)}` : "";
      for (const effect of effects) {
        if (effect.kind === "setTimer" && isServer) this.longestTimerMs = Math.max(this.longestTimerMs, effect.maxMs);
        if (effect.kind !== "send" || effect.to === from || !(isServer || servers.includes(effect.to))) continue;
        if (!run.isUp(effect.to) && run.nowMs > 0) continue;
        const kind = kindOf(effect.message).slice(0, 40);
        const key = [roleOf(from), roleOf(effect.to), kind, roleOf(from) === "a client" ? "" : cause].join();
        if (!this.byKey.has(key)) this.byKey.set(key, []);
        this.byKey.get(key)!.push({ seed, atMs: run.nowMs, from, to: effect.to, kind, servers });
      }
    });
  }
}
