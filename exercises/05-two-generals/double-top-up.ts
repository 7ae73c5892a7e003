/**
 * Repair: the double top-up.
 *
 * Shops sell credit for prepaid phones. This program runs on two servers, A and B, and passes each sale to the phone
 * carrier. The complaint from production: "On busy days, the carrier bills us for more top-ups than the shops have
 * sold."
 *
 * Each sale must be credited exactly once, and answered with the number of its own credit.
 *
 * The carrier's `credit { phone, amount, key }` credits the phone, and returns the credit's number. If an earlier
 * credit had the same `key`, it only returns that credit's number.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 05-two-generals/double-top-up`, or the Check button on the page.
 */
import { sequential } from "distlab";

type Sale = { shop: string; receipt: number; phone: string; amount: number };

export const server = () =>
  sequential({
    state: (saved: { sequence: number } | null) => saved ?? { sequence: 0 },
    requests: {
      *topUp({ shop, receipt, phone, amount }: Sale, node) {
        const sale = `${shop}/${receipt}`;
        const known = yield* node.call<number | null>("db", { kind: "get", key: sale });
        if (known !== null) return known;
        for (;;) {
          const sequence = yield* node.local((state, out) => {
            state.sequence += 1;
            out.save(state);
            return state.sequence;
          });
          const request = { kind: "credit", phone, amount, key: `${node.self}-${sequence}` };
          const number = yield* node.within(300, node.call<number>("carrier", request), null);
          if (number === null) continue;
          yield* node.call("db", { kind: "set", key: sale, value: number });
          return number;
        }
      },
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * A sale is `topUp { shop, receipt, phone, amount }`. Each shop numbers its own receipts, and a customer may buy the
 * same amount several times. Repair the program so that these rules hold:
 *
 * - No sale is credited more than once, and nothing else is credited.
 * - The reply to a sale is the number of its own credit, which has the sale's phone and amount.
 *
 * The services:
 *
 * - `carrier`: `credit { phone, amount, key }` credits the phone, and returns the credit's number. If an earlier credit
 *   had the same `key` (a string, which is optional), it only returns that credit's number.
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
 * You may change anything in this file, and import `sequential` (see docs/sequential-code.md).
 */
