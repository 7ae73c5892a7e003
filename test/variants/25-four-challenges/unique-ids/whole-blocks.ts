// Deals out whole blocks of numbers to the servers in turn, and reserves the first block when it starts.
import type { ChallengeConfig, Protocol } from "distlab";

type Message = { kind: string; id: number; result?: number };

export function server({
  servers,
}: ChallengeConfig): Protocol<{ block: number; used: number }, Message, never, number> {
  return {
    name: "blocks",
    start(self, saved, out) {
      const block = saved === null ? servers.indexOf(self) : saved + servers.length;
      out.save(block);
      return { block, used: 0 };
    },
    onMessage(state, { id }, from, out) {
      if (state.used === 64) {
        state.block += servers.length;
        state.used = 0;
        out.save(state.block);
      }
      out.send(from, { kind: "ok", id, result: state.block * 64 + state.used++ });
    },
  };
}
