// Lets the script's one import wait in the same queue as the quotes, and never drops it.
import type { Protocol } from "distlab";

type Message = { kind: string; ticket: number; euros?: number };
type Job = { kind: string; ticket: number; sender: string; sinceMs: number };

export const server = (): Protocol<{ waiting: Job[]; atWork: Job | null }, Message> => ({
  name: "gateway",
  start: () => ({ waiting: [], atWork: null }),
  onMessage(state, message, from, out) {
    const { kind, ticket } = message;
    if (kind === "price") {
      out.send(state.atWork!.sender, state.atWork!.kind === "import" ? { kind: "accepted", ticket } : message);
      state.atWork = null;
    } else state.waiting.push({ kind, ticket, sender: from, sinceMs: out.localTime });
    state.waiting = state.waiting.filter((job) => job.kind === "import" || out.localTime - job.sinceMs <= 1700);
    if (state.atWork !== null) return;
    state.atWork = state.waiting.shift() ?? null;
    if (state.atWork !== null) out.send("engine", { kind: "calculate", ticket: state.atWork.ticket });
  },
});
