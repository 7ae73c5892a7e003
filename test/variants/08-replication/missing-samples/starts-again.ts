// Starts again, with a fresh list of stores, unless all of them acknowledge in time.
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *register({ sample }: { sample: string }, node) {
        for (;;) {
          const stores = yield* node.call<string[]>("directory", { kind: "inService" });
          const writes = stores.map((store) => node.call(store, { kind: "add", sample }));
          if ((yield* node.within(500, node.all(writes), null)) !== null) return;
        }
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
