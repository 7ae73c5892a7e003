/** The unique ids challenge of chapter 25: every server hands out whole numbers at once, and no number twice. */
import { formatForError } from "../../../base/options/errors";
import type { NodeId } from "../../../base/protocol";
import { clock } from "../../../sim";
import { isWhole, createScore, serverOf } from "./challenge";
import type { Auditor, ChallengeNodes, Challenge, ChallengeTrial } from "./challenge";
import { crashAll, crashAroundSaves, crashBeforeLateSaves, noNetwork, randomFaults, combineFaults } from "./faults";

type Request = { readonly kind: "generate" };

/** Creates the checker of a run: `answered` checks a reply, and `missing` returns the unmet liveness goal. */
function createAuditor(nodes: ChallengeNodes): Auditor<Request> {
  const issuerById = new Map<number, NodeId>();
  return {
    invoked() {},
    answered({ client, result }) {
      const server = serverOf(nodes, client);
      if (!isWhole(result))
        return `${server} hands out ${formatForError(result)}; an id must be a whole number from 0 to 2^53 − 1`;
      const previousIssuer = issuerById.get(result);
      issuerById.set(result, server);
      if (previousIssuer === undefined) return undefined;
      const sentence = `${previousIssuer === server ? `${server} hands` : `${previousIssuer} and ${server} both hand`} out the id ${result}${previousIssuer === server ? " twice" : ""}`;
      return { sentence, about: { value: result, server } };
    },
    missing(recentOperations) {
      const unansweredClient = nodes.clients.find(
        (name) => !recentOperations.some(({ client, returned }) => client === name && returned !== undefined),
      );
      return unansweredClient && `${serverOf(nodes, unansweredClient)} hands out no id`;
    },
  };
}

/**
 * A request every 20 ms, at the same moments on all servers: that is the hard case for ids from a clock. `requests: 0`
 * means no main workload, only the requests that probe for progress.
 */
const trialDefaults = { servers: 3, runs: [1, 1], requests: 0, pauseMs: [18, 18], calmAtMs: 500 } as const;

const clocksGoBack: ChallengeTrial["faults"] = (run, { servers }) => {
  for (const server of servers) run.inject(clock(server, { atMs: 250, jumpMs: -200 }));
};

/**
 * The challenge. In a scenario, `runs` counts the first seeds, and all seeds. Faults end at `calmAtMs`,
 * and `excusesSilence` allows unanswered requests until then. `crashAll` takes fractions of that time, and the last
 * argument of `createScore` is the score's limit.
 */
export const uniqueIds: Challenge<Request> = {
  rule: "no id is handed out twice",
  answerWithinMs: 50,
  next: () => ({ kind: "generate" }),
  auditor: createAuditor,
  levels: [
    {
      title: "Several servers",
      claim: "servers hand out ids, and no two are the same",
      trials: [
        { ...trialDefaults, title: "three servers work without faults" },
        { ...trialDefaults, title: "twelve servers work without faults", servers: 12, calmAtMs: 300 },
      ],
    },
    {
      title: "No network",
      claim: "a server that can reach no other still hands out unique ids at once",
      trials: [
        { ...trialDefaults, title: "no server can reach another", faults: noNetwork },
        {
          ...trialDefaults,
          title: "the network fails at random",
          runs: [3, 10],
          calmAtMs: 1000,
          faults: randomFaults("none"),
        },
      ],
    },
    {
      title: "Crashes and clocks",
      claim: "no id is handed out again after a crash, or after a clock was set back",
      trials: [
        {
          ...trialDefaults,
          title: "all servers crash and restart, twice",
          faults: crashAll(0.3, 0.6),
          excusesSilence: true,
        },
        { ...trialDefaults, title: "the clocks are set back", faults: clocksGoBack },
        {
          ...trialDefaults,
          title: "the clocks are set back during a crash",
          faults: combineFaults(crashAll(0.5), clocksGoBack),
          excusesSilence: true,
        },
        {
          ...trialDefaults,
          title: "the servers hand out hundreds of ids, and crash when they save after answering",
          servers: 2,
          pauseMs: [0, 0],
          calmAtMs: 2500,
          faults: combineFaults(crashBeforeLateSaves, crashAll(0.9)),
          excusesSilence: true,
        },
        {
          ...trialDefaults,
          title: "servers and network fail at random",
          runs: [5, 30],
          calmAtMs: 1000,
          faults: randomFaults("recovery"),
          excusesSilence: true,
        },
        {
          ...trialDefaults,
          title: "the servers crash after 1, 2, 3 and more answers, and just before and after they would save",
          servers: 2,
          pauseMs: [0, 0],
          calmAtMs: 9000,
          faults: crashAroundSaves,
          excusesSilence: true,
        },
      ],
    },
    {
      title: "Few writes, small numbers",
      claim: "the servers seldom write to their disks, and leave few numbers unused",
      trials: [
        {
          ...trialDefaults,
          title: "three servers hand out about 500 ids each, and crash twice",
          calmAtMs: 10_000,
          faults: crashAll(0.23, 0.57),
          excusesSilence: true,
          score({ saves, operations }, history) {
            const ids = history.flatMap(({ result }) => (isWhole(result) ? [result] : []));
            return [
              createScore("saves per 100 ids", (100 * saves) / operations, "saves", 3),
              createScore("largest id ÷ number of ids", Math.max(...ids) / ids.length, "times", 1.5),
            ];
          },
        },
      ],
    },
  ],
};
