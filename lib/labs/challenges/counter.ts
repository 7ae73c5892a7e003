/** A counter: every server accepts additions at once, and in the end all of them show the sum. */
import { printed } from "../../options/errors";
import type { Operation } from "../../protocol";
import { isWhole, scored, serverOf } from "./challenge";
import type { Asked, Auditor, Cast, Challenge } from "./challenge";
import { crashAll, crashBeforeLateSaves, crashEvery, noNetwork, randomFaults, together } from "./faults";
import { badNetwork, latestReads, soundNetwork } from "./spreading";

type Request = { readonly kind: "read" } | { readonly kind: "add"; readonly amount: number };

function auditor(cast: Cast): Auditor<Request> {
  let [requested, acknowledged] = [0, 0];
  /** By client: its server's last total, and what that server has acknowledged since. */
  const known = new Map(cast.clients.map((client) => [client, { shown: 0, added: 0 }]));
  return {
    invoked({ operation }) {
      if (operation.kind === "add") requested += operation.amount;
    },
    answered({ client, operation, result }) {
      const [server, { shown, added }] = [serverOf(cast, client), known.get(client)!];
      if (operation.kind === "add") {
        acknowledged += operation.amount;
        return void known.set(client, { shown, added: added + operation.amount });
      }
      if (!isWhole(result)) return `${server} answers a read with ${printed(result)}; it must be a whole number`;
      if (result > requested) return `${server} shows ${result}, but all additions together are only ${requested}`;
      known.set(client, { shown: result, added: 0 });
      if (result >= shown + added) return undefined;
      const reasons = [
        ...(shown > 0 ? [`shown ${shown}`] : []),
        ...(added > 0 ? [`acknowledged additions of ${added}`] : []),
      ];
      return `${server} shows ${result} after it has ${reasons.join(" and then ")}`;
    },
    missing(recent) {
      const reads = latestReads(recent);
      const silent = cast.clients.find((client) => !reads.has(client));
      if (silent) return `${serverOf(cast, silent)} answers no read`;
      const totals = cast.clients.map((client) => reads.get(client)!.result as number);
      const [least, most] = [Math.min(...totals), Math.max(...totals)];
      const behind = `${cast.servers[totals.indexOf(least)]} shows ${least}`;
      if (least < acknowledged) return `${behind}, although additions of ${acknowledged} were acknowledged`;
      return least < most ? `${behind} while ${cast.servers[totals.indexOf(most)]} shows ${most}` : undefined;
    },
  };
}

/** The greatest staleness of a read: how long the sum of all additions had already exceeded its result. */
function stalest(history: readonly Operation[]): number {
  const operations = history as readonly Asked<Request>[];
  const passedAt = operations.flatMap(({ operation, invoked }) =>
    operation.kind === "add" ? Array.from({ length: operation.amount }, () => invoked) : [],
  );
  const ages = operations.map(({ operation, returned, result }) =>
    operation.kind === "read" && returned !== undefined ? returned - (passedAt[result as number] ?? returned) : 0,
  );
  return Math.max(0, ...ages);
}

const crashing = { servers: 3, runs: [1, 1], requests: 15, calmAtMs: 1500, excusesSilence: true } as const;

export const counter: Challenge<Request> = {
  rule: "a read shows a possible total",
  answerWithinMs: 50,
  next({ isBusy, choose }) {
    const amount = isBusy ? choose([0, 1, 0, 2, 0, 5]) : 0;
    return amount === 0 ? { kind: "read" } : { kind: "add", amount };
  },
  auditor,
  levels: [
    { title: "A sound network", claim: "every server comes to show the sum", trials: soundNetwork },
    { title: "A bad network", claim: "each addition counts once, whatever the network does", trials: badNetwork(10) },
    {
      title: "Crashes",
      claim: "a crash takes back nothing that a server has acknowledged or shown",
      trials: [
        { ...crashing, title: "all servers crash and restart, twice", faults: crashAll(0.5, 0.9) },
        {
          ...crashing,
          title: "all servers crash while none can reach another",
          faults: together(noNetwork, crashAll(0.4, 0.9)),
        },
        { ...crashing, title: "a server crashes when it saves after answering", faults: crashBeforeLateSaves },
        { ...crashing, title: "the servers crash again and again", runs: [2, 5], faults: crashEvery(7) },
        { ...crashing, title: "servers and network fail at random", runs: [4, 20], faults: randomFaults("recovery") },
      ],
    },
    {
      title: "Cheap and fresh",
      claim: "ten servers need few and short messages, and no total is more than a second old",
      trials: [
        {
          title: "ten servers, 100 ms apart, get 100 requests a second for 10 s",
          servers: 10,
          runs: [1, 1],
          requests: 100,
          pauseMs: [48, 148],
          calmAtMs: 10_000,
          latencyMs: 100,
          score: (usage, history) => [
            scored("messages per operation", usage.messages / usage.operations, "messages", 0.7),
            scored("characters in the longest message", usage.longestMessage, "characters", 300),
            scored("age of the oldest total", Math.round(stalest(history)), "ms", 1000),
          ],
        },
      ],
    },
  ],
};
