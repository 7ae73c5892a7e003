/** Detects floods: servers that send too many messages, or fire too many timers, per second. */
import type { NodeId } from "../../protocol";
import type { LiveRun } from "../../sim";
import type { LabProblem } from "../scene";

export const floodRule = "the servers do not flood the network";

export function watchForFloods(
  run: LiveRun,
  servers: readonly NodeId[],
  perSecond: number,
  onFlood: (problem: LabProblem) => void,
): void {
  const [messages, timers] = [new Map<unknown, number>(), new Map<unknown, number>()];
  let [second, sent, fired] = [0, 0, 0];
  const count = (counts: Map<unknown, number>, kind: unknown): void =>
    void counts.set(kind, (counts.get(kind) ?? 0) + 1);
  run.afterStep(({ node, input, effects }) => {
    if (run.nowMs >= (second + 1) * 1000) {
      [second, sent, fired] = [Math.floor(run.nowMs / 1000), 0, 0];
      messages.clear();
      timers.clear();
    }
    if (!servers.includes(node)) return;
    // Kinds are counted only in a second that is already busy.
    if (input.kind === "timer" && ++fired > perSecond - 1000) count(timers, input.timer);
    for (const effect of effects) {
      if (effect.kind === "send" && ++sent > perSecond - 1000)
        count(messages, (effect.message as { kind?: unknown } | null)?.kind);
    }
    if (sent <= perSecond && fired <= perSecond) return;
    const [verb, what, counts] = sent > perSecond ? ["send", "messages", messages] : ["fire", "timers", timers];
    const sentence = `the servers ${verb} more than ${perSecond} ${what} within one second; the last of them are ${tallyText(counts)}`;
    onFlood({ rule: floodRule, sentence });
  });
}

/** Formats the three most frequent kinds, for example `310 Append, 308 Appended`. */
export function tallyText(counts: ReadonlyMap<unknown, number>): string {
  const frequent = [...counts].toSorted((one, other) => other[1] - one[1]).slice(0, 3);
  return frequent.map(([kind, count]) => `${count} ${typeof kind === "string" ? kind : "without a kind"}`).join(", ");
}
