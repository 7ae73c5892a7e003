/**
 * Repair: the overloaded ferry.
 *
 * A ferry carries at most 40 tonnes. This program books vehicles on its sailings, and runs on two servers, A and B. The
 * complaint from production: "Every booking checks the weight in a transaction, and yet 50 tonnes were waiting on the
 * quay."
 *
 * Each sailing has a table, with one row for each booked vehicle and nothing else; you may add other tables. The
 * weights of a sailing must never add up to more than 40. `board` returns true if the vehicle has its row, and false
 * only if it does not fit.
 *
 * - `db` offers snapshot isolation, with no locks and no serializable level: `scan { tx, table }` returns the rows that
 *   were committed at `begin`, and the transaction's own.
 * - `put { tx, table, key, value }` writes a row.
 * - `commit { tx }` discards the writes and returns false if another transaction has committed a write to one of the
 *   same rows since `begin`.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 21-isolation/overloaded-ferry`, or the Check button on the page.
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
          if (yield* node.call<boolean>("db", { kind: "commit", tx })) return true;
        }
      },
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * Each sailing has a table of that name, with a row for each booked vehicle: the key is the vehicle, and the value is
 * its weight. Put nothing else into these tables; you may add other tables. Bookings can overlap, and are never
 * cancelled. Repair the program so that these rules hold for the committed rows:
 *
 * - The weights of a sailing never add up to more than 40.
 * - If `board { sailing, vehicle, tonnes }` returns true, the vehicle has its row from then on.
 * - If it returns false, the vehicle has no row from then on, and does not fit beside those that have one.
 *
 * The service `db` offers snapshot isolation:
 *
 * - `begin` returns a new transaction's number, `tx`. A transaction need not be ended, and blocks no other.
 * - `scan { tx, table }` returns the table as an object: the rows that were committed at `begin`, and the transaction's
 *   own.
 * - `put { tx, table, key, value }` writes a row. `table` and `key` are strings.
 * - `commit { tx }` ends the transaction, and returns true. It discards the writes and returns false if another
 *   transaction has committed a write to one of the same rows since `begin`, whatever the value.
 *
 * Unlike the chapter's database, `db` has no locks and no serializable level. Two transactions conflict only if they
 * write the same row, which may be in any table.
 *
 * #### What can go wrong
 *
 * - **Messages** can be lost, arrive twice, or be delayed for any time, so they can overtake each other.
 * - **Any node** can pause for any time. A server can crash at any moment, and restarts with only what it has saved.
 * - **A client** repeats its request until it is answered, also at the other server, so your handler can run several
 *   times for one request, even at the same time.
 * - **A service** never loses its state. It applies each request in one atomic step, but may put that off for any time.
 * - **`node.call`** repeats its message every second until the reply arrives. The services recognise such repeats, so
 *   one call takes effect at most once; a second call is a new request. A call can still take effect after you have
 *   given up on it, or after a crash.
 * - **The deadline:** every request must be answered within 30 seconds after the faults end.
 *
 * You may import `sequential` (see docs/sequential-code.md).
 */
