// A change leaves a marker that is never used again, and a look-up replaces only the marker that it saw.
import { sequential } from "distlab";

type Entry = { revision: number; gate: string };

export const server = () =>
  sequential({
    state: (saved: { count: number } | null) => saved ?? { count: 0 },
    requests: {
      *change({ revision, gate }: Entry, node) {
        yield* node.call("db", { kind: "write", entry: { revision, gate } });
        const count = yield* node.local((state, out) => {
          state.count += 1;
          out.save(state);
          return state.count;
        });
        yield* node.call("cache", { kind: "set", value: `${node.self}-${count}` });
      },
      *lookUp(_request: {}, node) {
        const from = yield* node.call<Entry | string | null>("cache", { kind: "get" });
        if (from !== null && typeof from !== "string") return from;
        const entry = yield* node.call<Entry>("db", { kind: "read" });
        yield* node.call("cache", { kind: "swap", from, to: entry });
        return entry;
      },
    },
  });
