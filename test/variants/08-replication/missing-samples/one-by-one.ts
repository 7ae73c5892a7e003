// Writes to one store after the other, and reads from whichever store in service is faster.
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *register({ sample }: { sample: string }, node) {
        for (const store of ["west", "east"]) {
          while ((yield* node.call<string[]>("directory", { kind: "inService" })).includes(store)) {
            if (yield* node.within(800, node.call<boolean>(store, { kind: "add", sample }), false)) break;
          }
        }
      },
      *list(_request: {}, node) {
        const stores = yield* node.call<string[]>("directory", { kind: "inService" });
        const reads = stores.map((store) => node.call<string[]>(store, { kind: "list" }));
        return (yield* node.first(1, reads))[0]!;
      },
    },
  });
