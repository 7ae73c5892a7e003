/**
 * Repair: the overloaded ferry.
 *
 * Two bookings read the same snapshot and wrote different rows, so both committed: a write skew. Now every booking
 * also writes one row that stands for its sailing. Of two that overlap, only the first commits, and the second starts
 * again with a snapshot that includes the first.
 */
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
          yield* node.call("db", { kind: "put", tx, table: "locks", key: sailing, value: vehicle });
          if (yield* node.call<boolean>("db", { kind: "commit", tx })) return true;
        }
      },
    },
  });
