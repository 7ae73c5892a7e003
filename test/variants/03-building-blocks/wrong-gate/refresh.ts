// Compares no revisions: it reads the cache, then the database, and swaps.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Entry = { revision: number; gate: string };

function* refresh(node: SequentialNode): Steps<Entry> {
  for (;;) {
    const from = yield* node.call<Entry | null>("cache", { kind: "get" });
    const to = yield* node.call<Entry>("db", { kind: "read" });
    if (yield* node.call<boolean>("cache", { kind: "swap", from, to })) return to;
  }
}

export const server = () =>
  sequential({
    requests: {
      *change({ revision, gate }: Entry, node) {
        yield* node.call("db", { kind: "write", entry: { revision, gate } });
        yield* refresh(node);
      },
      *lookUp(_request: {}, node) {
        return (yield* node.call<Entry | null>("cache", { kind: "get" })) ?? (yield* refresh(node));
      },
    },
  });
