// Gives the engine one job at a time, and keeps a quote for as long as the engine's latest pace allows.
import type { Protocol } from "distlab";

type Message = { kind: string; ticket: number; euros?: number };
type Job = { ticket: number; sender: string; atMs: number };
type State = { quotes: Job[]; imports: Job[]; atWork: Job | null; jobMs: number; sinceMs: number };

export const server = (): Protocol<State, Message> => ({
  name: "gateway",
  start: () => ({ quotes: [], imports: [], atWork: null, jobMs: 250, sinceMs: 0 }),
  onMessage(state, message, from, out) {
    const { kind, ticket } = message;
    const job = { ticket, sender: from, atMs: out.localTime };
    if (kind === "quote") state.quotes.push(job);
    if (kind === "import") {
      out.send(from, { kind: state.imports.length < 10 ? "accepted" : "busy", ticket });
      if (state.imports.length < 10) state.imports.push(job);
    }
    if (kind === "price") {
      if (state.atWork!.sender !== "script") out.send(state.atWork!.sender, message);
      Object.assign(state, { atWork: null, jobMs: Math.min(250, out.localTime - state.sinceMs) });
    }
    state.quotes = state.quotes.filter(({ atMs }) => out.localTime - atMs + state.jobMs + 10 <= 2000);
    if (state.atWork !== null) return;
    state.atWork = state.quotes.shift() ?? state.imports.shift() ?? null;
    state.sinceMs = out.localTime;
    if (state.atWork !== null) out.send("engine", { kind: "calculate", ticket: state.atWork.ticket });
  },
});
