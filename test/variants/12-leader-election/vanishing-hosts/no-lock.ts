// Uses no lock: A has even epochs and B odd ones, taken from the clock and never used twice.
import { sequential } from "distlab";

export const server = () =>
  sequential({
    state: (saved: { tick: number } | null) => saved ?? { tick: 0 },
    requests: {
      *addHost({ host }: { host: string }, node) {
        const parity = node.self === "A" ? 0 : 1;
        for (;;) {
          const epoch = yield* node.local((state, out) => {
            state.tick = Math.max(state.tick + 1, Math.floor(out.localTime));
            out.save(state);
            return 2 * state.tick + parity;
          });
          const hosts = yield* node.call<string[] | null>("zone", { kind: "read", epoch });
          if (hosts?.includes(host)) return;
          if (hosts && (yield* node.call<boolean>("zone", { kind: "write", hosts: [...hosts, host], epoch }))) return;
          yield* node.sleep([50, 600]);
        }
      },
    },
  });
