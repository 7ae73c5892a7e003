// Has no acknowledgements: each server tells the last one how much it has, and gets the rest in reply.
import type { ChallengeConfig, Protocol } from "distlab";

type Message = { kind: string; id?: number; value?: number; start?: number; values?: number[]; result?: number[] };
type State = { isHub: boolean; order: number[]; has: { [value: string]: true }; mine: number[] };

function add(state: State, values: readonly number[]): void {
  for (const value of values) {
    if (!state.has[value]) state.order.push(value);
    state.has[value] = true;
  }
}

export function server({ servers }: ChallengeConfig): Protocol<State, Message, "pull"> {
  const hub = servers.at(-1)!;
  return {
    name: "pull",
    start(self, _saved, out) {
      if (self !== hub) out.setTimer("pull", [0, 100]);
      return { isHub: self === hub, order: [], has: {}, mine: [] };
    },
    onMessage(state, { kind, id = 0, value = 0, start = 0, values = [] }, from, out) {
      if (kind === "read") return out.send(from, { kind: "ok", id, result: [...state.order, ...state.mine] });
      if (kind === "broadcast") {
        if (state.isHub) add(state, [value]);
        else state.mine.push(value);
        return out.send(from, { kind: "ok", id });
      }
      add(state, values);
      state.mine = state.mine.filter((own) => !state.has[own]);
      if (kind === "pull") out.send(from, { kind: "rest", values: state.order.slice(start) });
    },
    onTimer(state, _timer, out) {
      out.send(hub, { kind: "pull", start: state.order.length, values: state.mine });
      out.setTimer("pull", [90, 90]);
    },
  };
}
