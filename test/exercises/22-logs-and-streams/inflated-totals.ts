/**
 * Repair: the inflated totals.
 *
 * Wind turbines append readings to a log, each with the energy produced since the last one. This program runs on one
 * server, A, and adds them up. The complaint from production: "After last week's deployment, we billed the grid for
 * more energy than the turbines had produced."
 *
 * A turbine's total is the number in `db` under the turbine's name; you may add other keys. It must never fall, never
 * exceed the sum of that turbine's readings, and equal that sum in the end. The server can crash between any two calls.
 *
 * - `broker`: `fetch { from }` returns up to three records, beginning at that offset. `commit { offset }` stores a
 *   number, and `committed` returns it.
 * - `db`: `get { key }` returns a value or `null`. `write { values }` stores all keys of the object `values` in one
 *   step.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 22-logs-and-streams/inflated-totals`, or the Check button on the page.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Reading = { offset: number; turbine: string; kwh: number };

function* count(node: SequentialNode, { turbine, kwh }: Reading): Steps {
  const total = (yield* node.call<number | null>("db", { kind: "get", key: turbine })) ?? 0;
  yield* node.call("db", { kind: "write", values: { [turbine]: total + kwh } });
}

export const server = () =>
  sequential({
    *main(node) {
      let offset = yield* node.call<number>("broker", { kind: "committed" });
      for (;;) {
        const readings = yield* node.call<Reading[]>("broker", { kind: "fetch", from: offset });
        if (readings.length === 0) {
          yield* node.sleep(250);
          continue;
        }
        for (const reading of readings) yield* count(node, reading);
        offset += readings.length;
        yield* node.call("broker", { kind: "commit", offset });
      }
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * A turbine's total is the number in `db` whose key is the turbine's name, "hill" or "shore"; no value means 0. You may
 * add other keys. Every record in the log is a reading of its own, even if two look alike. Repair the program so that
 * these rules hold:
 *
 * - A total never falls, and is never higher than the sum of that turbine's readings in the log.
 * - At the latest 30 seconds after the faults end, each total equals that sum.
 *
 * The services:
 *
 * - `broker`: `fetch { from }` returns up to three records `{ offset, turbine, kwh }`, beginning at the offset `from`,
 *   or an empty list. Offsets count from 0. `commit { offset }` stores a number, and `committed` returns it, at first
 *   0.
 * - `db`: `get { key }` returns a value or `null`. `write { values, expected }` stores all keys of the object `values`
 *   in one step, and returns true. If a key of the optional object `expected` has another value than given there
 *   (`null` for none), it stores nothing and returns false. A value is a number, a string, a boolean or `null`.
 *
 * #### What can go wrong
 *
 * - **Messages** can be lost, arrive twice, or be delayed for any time, so they can overtake each other.
 * - **Any node** can pause for any time. A server can crash at any moment, and restarts with only what it has saved.
 * - **A service** never loses its state. It applies each request in one atomic step, but may put that off for any time.
 * - **`node.call`** repeats its message every second until the reply arrives. The services recognise such repeats, so
 *   one call takes effect at most once; a second call is a new request. A call can still take effect after you have
 *   given up on it, or after a crash.
 *
 * You may import `sequential` (see docs/sequential-code.md) and the chapter's helpers.
 */
