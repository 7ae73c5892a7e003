/** The broadcast challenge of chapter 25: a value that one server has accepted must reach all servers. */
import { formatForError } from "../../../base/options/errors";
import type { NodeId, Operation } from "../../../base/protocol";
import { createScore, serverOf } from "./challenge";
import type { RequestOperation, Auditor, ChallengeNodes, Challenge, ChallengeTrial } from "./challenge";
import { badNetwork, latestReads, soundNetwork } from "./spreading";

type Request = { readonly kind: "read" } | { readonly kind: "broadcast"; readonly value: number };

/**
 * Creates the checker of a run: `invoked` records a request, `answered` checks a reply, and `missing` returns the
 * liveness goal that is still unmet.
 */
function createAuditor(nodes: ChallengeNodes): Auditor<Request> {
  const broadcastValues = new Set<unknown>();
  /** For each broadcast value: the server that acknowledged it. */
  const acknowledgedBy = new Map<number, NodeId>();
  /** By client: the values that its server has acknowledged or listed. */
  const confirmedValues = new Map(nodes.clients.map((client) => [client, new Set<unknown>()]));
  return {
    invoked({ operation }) {
      if (operation.kind === "broadcast") broadcastValues.add(operation.value);
    },
    answered({ client, operation, result }) {
      const server = serverOf(nodes, client);
      const previousValues = confirmedValues.get(client)!;
      if (operation.kind === "broadcast") {
        acknowledgedBy.set(operation.value, server);
        return void previousValues.add(operation.value);
      }
      if (!Array.isArray(result))
        return `${server} answers a read with ${formatForError(result)}; it must be a list of values`;
      const listedValues = new Set<unknown>(result);
      confirmedValues.set(client, listedValues);
      if (listedValues.size < result.length)
        return `${server} lists ${formatForError(result.find((item, index) => result.indexOf(item) < index))} twice`;
      for (const value of listedValues)
        if (!broadcastValues.has(value))
          return `${server} lists ${formatForError(value)}, which no client has broadcast`;
      for (const value of previousValues)
        if (!listedValues.has(value))
          return {
            sentence: `${server} does not list ${formatForError(value)}, which it has acknowledged or listed before`,
            about: { value: value as number, server },
          };
      return undefined;
    },
    missing(recentOperations) {
      const reads = latestReads(recentOperations);
      for (const client of nodes.clients) {
        for (const [value, origin] of acknowledgedBy) {
          if (!confirmedValues.get(client)!.has(value))
            return {
              sentence: `${serverOf(nodes, client)} lacks the value ${value} that ${origin} acknowledged`,
              about: { value, server: serverOf(nodes, client) },
            };
        }
      }
      const unansweredClient = nodes.clients.find((client) => !reads.has(client));
      return unansweredClient && `${serverOf(nodes, unansweredClient)} answers no read`;
    },
  };
}

/** Each value's propagation time, from its request until the last read that lacks it has returned; shortest first. */
function propagationTimes(history: readonly Operation[]): readonly number[] {
  const operations = history as readonly RequestOperation<Request>[];
  const reads = operations.flatMap(({ operation, returned, result }) =>
    operation.kind === "read" && returned !== undefined
      ? [{ returned, values: new Set(result as readonly number[]) }]
      : [],
  );
  const times = operations.flatMap(({ operation, invoked }) => {
    if (operation.kind !== "broadcast") return [];
    return [Math.max(0, (reads.findLast(({ values }) => !values.has(operation.value))?.returned ?? 0) - invoked)];
  });
  return times.toSorted((a, b) => a - b);
}

/**
 * A scored scenario. Its setup, and its limits for messages and times, come from the two efficiency parts of Gossip
 * Glomers' broadcast challenge.
 */
const efficiencyTrial = (
  maxMessages: number,
  maxMedianMs: number,
  maxLongestMs: number,
  maxCharacters?: number,
): ChallengeTrial => ({
  title: "25 servers, 100 ms apart, get 100 requests a second for 20 s",
  servers: 25,
  // The numbers of seeds before the first report, and in all. `requests` is per client.
  runs: [1, 1],
  requests: 80,
  // With the round trip of 2 ms, each of the 25 clients sends a request every 250 ms on average.
  pauseMs: [148, 348],
  calmAtMs: 20_000,
  latencyMs: 100,
  score(usage, history) {
    const times = propagationTimes(history);
    return [
      createScore("messages per operation", usage.messages / usage.operations, "messages", maxMessages),
      createScore("median time until a value is everywhere", Math.round(times[times.length >> 1]!), "ms", maxMedianMs),
      createScore("longest time until a value is everywhere", Math.round(times.at(-1)!), "ms", maxLongestMs),
      ...(maxCharacters === undefined
        ? []
        : [
            createScore(
              "characters per operation",
              Math.round(usage.characters / usage.operations),
              "characters",
              maxCharacters,
            ),
          ]),
    ];
  },
});

/**
 * The challenge. `next` chooses a client's request: `isBusy` holds during the main workload, and `unique` is a number
 * that no other request has.
 */
export const broadcast: Challenge<Request> = {
  rule: "a read lists the right values",
  answerWithinMs: 50,
  next: ({ isBusy, choose, unique }) =>
    isBusy && choose([false, true]) ? { kind: "broadcast", value: unique } : { kind: "read" },
  auditor: createAuditor,
  levels: [
    { title: "A sound network", claim: "every value reaches every server", trials: soundNetwork },
    {
      title: "A bad network",
      claim: "every value reaches every server once the network works again",
      trials: badNetwork(25),
    },
    {
      title: "Few messages",
      claim: "25 servers need at most 20 messages per operation, and at most 2 s",
      trials: [efficiencyTrial(20, 1000, 2000)],
    },
    {
      title: "Fast too",
      claim: "with as few messages, a value is everywhere within 600 ms",
      trials: [efficiencyTrial(20, 400, 600, 1500)],
    },
  ],
};
