/**
 * Repair: the vanishing hosts.
 *
 * New machines add their names to a DNS zone file. This program runs on two servers, A and B. The complaint from
 * production: "Now and then, a host that was in the file is gone again. Nothing in our code deletes hosts."
 *
 * When `addHost` is answered, the host must be in the file, once. No write may remove a host, not even for a moment. A
 * server can pause between any two calls, for longer than its lock lasts.
 *
 * - `lock`: `acquire { ttlMs }` returns `null` if the lock is taken, and otherwise a token, a number that is higher
 *   each time.
 * - `zone`: `read` returns the list of hosts, and `write { hosts }` replaces it and returns true. Both accept an
 *   optional number, `epoch`. If `zone` has seen a higher epoch, `read` returns `null`, and `write` changes nothing and
 *   returns false.
 *
 * You may change anything in this file. Check it first, and read what happens. When you have settled one complaint, the
 * check brings the next. All the rules are at the end of the file, but you need not read them yet.
 *
 * Try it: `npx distlab check 12-leader-election/vanishing-hosts`, or the Check button on the page.
 */
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

function* acquire(node: SequentialNode): Steps<number> {
  for (;;) {
    const token = yield* node.call<number | null>("lock", { kind: "acquire", ttlMs: 1000 });
    if (token !== null) return token;
    yield* node.sleep([100, 300]);
  }
}

export const server = () =>
  sequential({
    requests: {
      *addHost({ host }: { host: string }, node) {
        const token = yield* acquire(node);
        const hosts = yield* node.call<string[]>("zone", { kind: "read" });
        if (!hosts.includes(host)) yield* node.call("zone", { kind: "write", hosts: [...hosts, host] });
        yield* node.call("lock", { kind: "release", token });
      },
    },
  });

// You need not change anything below this line.

/**
 * #### All the rules
 *
 * Requests for different hosts can overlap. Repair the program so that these rules hold:
 *
 * - When `addHost { host }` is answered, the host is in the file. The reply may be anything.
 * - No write removes a host from the file, not even for a moment.
 * - The file has only hosts that a client has sent, each once.
 *
 * The services:
 *
 * - `lock`: `acquire { ttlMs }` returns `null` if the lock is taken. Otherwise it returns a token, a number that is
 *   higher each time, and the lock is taken for `ttlMs` or until `release { token }`. `holds { token }` returns whether
 *   that token still has the lock.
 * - `zone`: `read` returns the list of hosts. `write { hosts }` replaces it, and returns true. Both accept an optional
 *   number, `epoch`. If it is lower than an epoch that `zone` has seen in any request, `read` returns `null`, and
 *   `write` changes nothing and returns false.
 *
 * A server can pause between any two calls, for longer than any `ttlMs`.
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
