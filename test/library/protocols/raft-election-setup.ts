/** What raft-election.test.ts and raft-election.gate.test.ts both use. */
import { explore } from "distlab";
import type { Exploration, ExploreOptions } from "distlab";
import { electionSafety, leaderIsElected, leaderIsPossible } from "../../../lib/protocols/raft/raft-election";
import type { RaftElection } from "../../../lib/protocols/raft/raft-election";

/** Three servers: every order of messages, and of two or three timers. */
export const every = (protocol: RaftElection, more: Partial<ExploreOptions>): Exploration =>
  explore({
    protocol,
    properties: [electionSafety, leaderIsElected, leaderIsPossible],
    time: "asynchronous",
    network: "ordered",
    firings: 2,
    ...more,
  });
