// Is sequential code, and saves once in 80 ids.
import { sequential } from "distlab";
import type { ChallengeConfig } from "distlab";

export const server = ({ servers }: ChallengeConfig) =>
  sequential({
    state: (saved: number | null) => ({ count: saved ?? 0 }),
    requests: {
      *generate(_request: {}, node) {
        const count = yield* node.local((state, out) => {
          if (state.count % 80 === 0) out.save(state.count + 80);
          return state.count++;
        });
        return count * servers.length + servers.indexOf(node.self);
      },
    },
  });
