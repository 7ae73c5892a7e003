// Counts down for each machine, and only freezes the counts while no machine answers, even for one that is starting.
import type { Protocol } from "distlab";

type State = { left: { [name: string]: number }; limits: { [name: string]: number }; heard: string[] };

const names = ["M1", "M2", "M3"];
const each = (value: number) => Object.fromEntries(names.map((name) => [name, value]));

export const server = (): Protocol<State, { kind: string; machine?: string }, "round"> => ({
  name: "watchdog",
  start(_self, _saved, out) {
    out.setTimer("round", [1000, 1000]);
    return { left: each(5), limits: each(5), heard: names };
  },
  onMessage(state, _message, from) {
    state.heard = [...state.heard, from];
    state.left[from] = state.limits[from] = 5;
  },
  onTimer(state, _timer, out) {
    for (const name of names) {
      if (state.heard.length > 0 && !state.heard.includes(name) && --state.left[name]! === 0) {
        out.send("power", { kind: "restart", machine: name });
        state.left[name] = state.limits[name]! *= 2;
      }
      out.send(name, { kind: "search" });
    }
    state.heard = [];
    out.setTimer("round", [1000, 1000]);
  },
});
