/** What paxos-commit.test.ts and paxos-commit.gate.test.ts both use. */
import { explore } from "distlab";
import type { Exploration, ExploreOptions } from "distlab";
import { paxosCommit } from "../../../lib/protocols/commit/paxos-commit";
import type { PaxosCommitOptions } from "../../../lib/protocols/commit/paxos-commit";

export const solo: PaxosCommitOptions = { managers: 1, acceptorsFailing: 0 };
export const trio: PaxosCommitOptions = { managers: 1, acceptorsFailing: 1 };

export function everything(options: PaxosCommitOptions, more: Partial<ExploreOptions>): Exploration {
  return explore({
    protocol: paxosCommit(options),
    time: "asynchronous",
    network: "ordered",
    limits: { states: 500_000 },
    ...more,
  });
}
