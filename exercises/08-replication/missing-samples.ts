/**
 * Repair: the missing samples.
 *
 * A laboratory registers blood samples in two stores, `east` and `west`. This program runs on two servers, A and B. The
 * complaint from production: "Since the night when we lost `east`, a sample has been missing from the list, although
 * its registration was acknowledged."
 *
 * A `list` that begins after `register { sample }` was answered must contain that sample, even if one store is lost
 * later.
 *
 * The stores do not talk to each other. `add` stores a sample unless it is there already, and returns true. The
 * `directory` names the stores that are in service, and the operator takes a lost store off that list.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 08-replication/missing-samples`, or the Check button on the page.
 */
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *register({ sample }: { sample: string }, node) {
        for (;;) {
          const [primary, backup] = yield* node.call<string[]>("directory", { kind: "inService" });
          const isStored = yield* node.within(500, node.call<boolean>(primary!, { kind: "add", sample }), false);
          if (!isStored) continue;
          if (backup !== undefined) yield* node.within(100, node.call(backup, { kind: "add", sample }));
          return;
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

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * Repair the program so that these rules hold:
 *
 * - A `list` that begins after `register { sample }` was answered contains that sample.
 * - A list contains only samples that a client has sent. Their order does not matter.
 *
 * The services:
 *
 * - `east` and `west`: `add { sample }` stores a sample unless it is there already, and returns true. `list` returns
 *   the store's samples. The stores do not talk to each other.
 * - `directory`: `inService` returns the names of the stores that are in service, at first `["east", "west"]`. Only the
 *   operator can change that list.
 *
 * Either store, but not both, can become unreachable for ever; the operator then takes it out of service before the
 * faults end. The operator may instead take out a store that still works, and the other one then does not fail. A store
 * never returns to service.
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
 * You may change anything in this file, and import `sequential` (see docs/sequential-code.md) and the chapter's
 * helpers.
 */
