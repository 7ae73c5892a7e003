/** What raft-membership.test.ts and raft-membership.gate.test.ts both use. */
import { electionSafety } from "distlab";
import type { ChangeMembers } from "distlab";
import { leaderCompleteness, logMatching, stateMachineSafety } from "../../../lib/protocols/raft/properties";

export const safety = [electionSafety, logMatching, leaderCompleteness, stateMachineSafety];

export const names = (letters: string): string[] => [...letters];
export const change = (letters: string): ChangeMembers => ({ kind: "changeMembers", members: names(letters) });
