// Keeps its entries by name, saves only when it answers a client, and has a hub that speaks only in reply.
import type { ChallengeConfig, Protocol } from "distlab";

type Counts = { [server: string]: number };
type Message = { kind: string; id?: number; amount?: number; counts?: Counts; result?: number };

export function server({
  servers,
}: ChallengeConfig): Protocol<{ self: string; counts: Counts }, Message, "push", Counts> {
  const hub = servers.at(-1)!;
  return {
    name: "push and pull",
    start(self, saved, out) {
      if (self !== hub) out.setTimer("push", [0, 300]);
      return { self, counts: { ...saved } };
    },
    onMessage({ self, counts }, { kind, id, amount = 0, counts: theirs = {} }, from, out) {
      for (const [name, count] of Object.entries(theirs)) counts[name] = Math.max(counts[name] ?? 0, count);
      if (kind === "push") out.send(from, { kind: "pulled", counts });
      if (id === undefined) return;
      counts[self] = (counts[self] ?? 0) + amount;
      out.save(counts);
      out.send(from, { kind: "ok", id, result: Object.values(counts).reduce((sum, count) => sum + count) });
    },
    onTimer({ counts }, _timer, out) {
      out.send(hub, { kind: "push", counts });
      out.setTimer("push", [350, 350]);
    },
  };
}
