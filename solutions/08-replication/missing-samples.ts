/**
 * Repair: the missing samples.
 *
 * The program answered even if the backup had not got the sample. Either store may be the one that remains, so a
 * sample must be in every store that is in service before it is acknowledged. A timeout does not show that a store is
 * gone; only the directory can excuse it.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* untilRetired(node: SequentialNode, store: string): Steps<null> {
  for (;;) {
    yield* node.sleep(500);
    const stores = yield* node.call<string[]>("directory", { kind: "inService" });
    if (!stores.includes(store)) return null;
  }
}

export const server = () =>
  sequential({
    requests: {
      *register({ sample }: { sample: string }, node) {
        const stores = yield* node.call<string[]>("directory", { kind: "inService" });
        const writes = stores.map((store) =>
          node.first(1, [node.call(store, { kind: "add", sample }), untilRetired(node, store)]),
        );
        yield* node.all(writes);
      },
      *list(_request: {}, node) {
        for (;;) {
          const [primary] = yield* node.call<string[]>("directory", { kind: "inService" });
          const samples = yield* node.within(500, node.call<string[]>(primary!, { kind: "list" }), null);
          if (samples !== null) return samples;
        }
      },
    },
  });
