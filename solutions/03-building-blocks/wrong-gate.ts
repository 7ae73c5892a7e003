/**
 * Repair: the wrong gate.
 *
 * A slow look-up stored an old entry after the change had emptied the cache. An empty cache cannot tell that an entry
 * is old, so here it is never emptied, and moves only to higher revisions. A change is answered once the cache has
 * reached its revision, and no late write can take the cache back.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Entry = { revision: number; gate: string };

/** Returns when the cache has this entry or a newer one. */
function* store(node: SequentialNode, entry: Entry): Steps {
  for (;;) {
    const from = yield* node.call<Entry | null>("cache", { kind: "get" });
    if (from !== null && from.revision >= entry.revision) return;
    if (yield* node.call<boolean>("cache", { kind: "swap", from, to: entry })) return;
  }
}

export const server = () =>
  sequential({
    requests: {
      *change({ revision, gate }: Entry, node) {
        yield* node.call("db", { kind: "write", entry: { revision, gate } });
        yield* store(node, { revision, gate });
      },
      *lookUp(_request: {}, node) {
        const cached = yield* node.call<Entry | null>("cache", { kind: "get" });
        if (cached !== null) return cached;
        const entry = yield* node.call<Entry>("db", { kind: "read" });
        yield* store(node, entry);
        return entry;
      },
    },
  });
