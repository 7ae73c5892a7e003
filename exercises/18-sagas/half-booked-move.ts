/**
 * Repair: the half-booked move.
 *
 * A removal firm needs a van and a crew for each move, and gets them from two suppliers. This program runs on two
 * servers, A and B. The complaint from production: "We told a customer that her booking had failed. On the day, a crew
 * stood at her door, without a van."
 *
 * `book { job }` returns `"booked"` or `"failed"`. A booked job has a reservation at both suppliers, and keeps them. A
 * failed job has none in the end. Without faults, a job fails only if a supplier has nothing free.
 *
 * - `reserve { job }`, at `vans` or `crews`, returns true if the job now has a reservation there, and false if nothing
 *   is free.
 * - `cancel { job }` removes the reservation, if there is one.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 18-sagas/half-booked-move`, or the Check button on the page.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* reserve(node: SequentialNode, supplier: string, job: string): Steps<boolean> {
  return yield* node.within(300, node.call<boolean>(supplier, { kind: "reserve", job }), false);
}

export const server = () =>
  sequential({
    requests: {
      *book({ job }: { job: string }, node) {
        const known = yield* node.call<string | null>("db", { kind: "get", key: job });
        if (known !== null) return known;
        let outcome = "failed";
        if (yield* reserve(node, "vans", job)) {
          if (yield* reserve(node, "crews", job)) outcome = "booked";
          else yield* node.call("vans", { kind: "cancel", job });
        }
        yield* node.call("db", { kind: "set", key: job, value: outcome });
        return outcome;
      },
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * `book { job }` returns `"booked"` or `"failed"`. Repair the program so that these rules hold:
 *
 * - From the moment a client is told "booked", both suppliers have a reservation for the job, and keep it.
 * - If a client is told "failed", neither supplier has a reservation for the job in the end: at the latest 30 seconds
 *   after the faults end.
 * - In a run without faults, a job fails only if a supplier had nothing free for it.
 *
 * The services:
 *
 * - `vans` and `crews`: `reserve { job }` returns true if the job now has a reservation, also an earlier one. It
 *   returns false if nothing is free; a later call may then succeed, or never. `cancel { job }` removes the
 *   reservation, if there is one. `close { job }` does the same, and every later `reserve` for that job returns false.
 * - `db`: `get { key }` returns a value or `null`, and `set { key, value }` stores one. `putIfAbsent { key, value }`
 *   stores the value only if the key has none, and returns the value that the key then has. Keys are strings.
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
