/** What raft-mistakes.gate.test.ts and raft-mistakes.audit.test.ts both use. */
import { raftSafety, raftUpTo } from "../../../lib/protocols/raft/properties";
import type { Raft } from "../../../lib/protocols/raft/complete";
import { explore } from "../../../lib/verify/explore";
import type { Exploration, ExploreOptions } from "../../../lib/verify/explore";

export const options = { members: 3, firstLeader: "A", entriesPerMessage: 1 } as const;

const within = raftUpTo({ terms: 4, entries: 2, followers: ["C"] });

export function everything(protocol: Raft, more: Partial<ExploreOptions> = {}): Exploration {
  return explore({
    protocol,
    properties: raftSafety,
    time: "asynchronous",
    network: "ordered",
    firings: 3,
    within,
    limits: { states: 1_000_000 },
    ...more,
  });
}
