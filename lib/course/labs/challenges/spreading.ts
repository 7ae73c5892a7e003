/**
 * Test scenarios and helpers shared by the broadcast and counter challenges. In both, any server accepts a write at
 * once, and the write must eventually reach all servers. In a scenario, `runs` counts the first seeds and all
 * seeds, `requests` is per client, and `calmAtMs` is when the faults end.
 */
import type { RequestOperation, Level, ChallengeTrial } from "./challenge";
import { noNetwork, randomFaults } from "./faults";

/** Each client's latest answered read among these operations. */
export function latestReads<Request extends { readonly kind: string }>(
  operations: readonly RequestOperation<Request>[],
): ReadonlyMap<string, RequestOperation<Request>> {
  const reads = operations.filter(({ operation, returned }) => operation.kind === "read" && returned !== undefined);
  return new Map(reads.map((read) => [read.client, read]));
}

/** Scenarios without faults. */
export const soundNetwork: readonly ChallengeTrial[] = [
  { title: "two servers work without faults", servers: 2, runs: [2, 2], requests: 6, calmAtMs: 600 },
  { title: "five servers work without faults", servers: 5, runs: [1, 3], requests: 10, calmAtMs: 1000 },
];

/**
 * Scenarios with network faults. In the first, every message is lost while the clients write, so a solution without
 * retries cannot pass by luck. The longest outage catches solutions that stop retrying too soon, or wait too long.
 * `randomFaults("none")` disturbs the network, but crashes no server.
 * @param scoredServers the cluster size of the challenge's scored stage, which must survive faults too
 */
export const badNetwork = (scoredServers: number): Level["trials"] => [
  {
    title: "no message between servers arrives for 2 s",
    servers: 3,
    runs: [1, 1],
    requests: 12,
    calmAtMs: 2000,
    faults: noNetwork,
  },
  {
    title: "the network fails at random",
    servers: 3,
    runs: [4, 20],
    requests: 20,
    calmAtMs: 2000,
    faults: randomFaults("none"),
  },
  {
    title: "the network of five servers fails at random",
    servers: 5,
    runs: [1, 6],
    requests: 15,
    calmAtMs: 1500,
    faults: randomFaults("none"),
  },
  {
    title: "no message between servers arrives for up to 20 s",
    servers: 3,
    runs: [1, 16],
    requests: 8,
    pauseMs: [200, 400],
    calmAtMs: 20_000,
    shorterByMs: 500,
    faults: noNetwork,
  },
  {
    title: `no message between ${scoredServers} servers arrives for 1 s`,
    servers: scoredServers,
    runs: [1, 1],
    requests: 2,
    pauseMs: [200, 400],
    calmAtMs: 1000,
    faults: noNetwork,
  },
  {
    title: "no message between servers arrives while their clients write about 600 times",
    servers: 2,
    runs: [1, 1],
    requests: 600,
    pauseMs: [0, 0],
    // Applies `pauseMs` only to the main workload, and allows more events.
    isBurst: true,
    calmAtMs: 1300,
    faults: noNetwork,
  },
];
