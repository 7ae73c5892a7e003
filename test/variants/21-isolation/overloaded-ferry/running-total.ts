// Keeps each sailing's total weight in a row, which every booking changes.
import { sequential } from "distlab";

type Booking = { sailing: string; vehicle: string; tonnes: number };

const limit = 40;

export const server = () =>
  sequential({
    requests: {
      *board({ sailing, vehicle, tonnes }: Booking, node) {
        for (;;) {
          const tx = yield* node.call<number>("db", { kind: "begin" });
          const rows = yield* node.call<{ [vehicle: string]: number }>("db", { kind: "scan", tx, table: sailing });
          if (vehicle in rows) return true;
          const load = Object.values(rows).reduce((sum, weight) => sum + weight, 0);
          if (load + tonnes > limit) return false;
          yield* node.call("db", { kind: "put", tx, table: sailing, key: vehicle, value: tonnes });
          yield* node.call("db", { kind: "put", tx, table: "totals", key: sailing, value: load + tonnes });
          if (yield* node.call<boolean>("db", { kind: "commit", tx })) return true;
        }
      },
    },
  });
