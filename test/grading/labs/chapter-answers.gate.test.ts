/** The answers to chapter 15's exercises can be pasted into lab 24, whose log holds the store's commands. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";
import { solutionOf } from "../answers/mistakes";

test("appendEntries and advanceCommit take a store's log without type errors", async () => {
  const source = `${solutionOf("15-raft-log/append-entries")}
    ${solutionOf("15-raft-log/advance-commit")}
    import type { StoreCommand, StoreConfig } from "distlab";
    type Entry = { term: number; command: StoreCommand | null };
    type State = { self: string; currentTerm: number; log: Entry[]; commitIndex: number };
    export function follow(state: State, entries: Entry[]): void {
      const request = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 };
      state.log = appendEntries(state, request).server.log;
    }
    export function lead(state: State, { servers }: StoreConfig, matchIndex: Record<string, number>): void {
      state.commitIndex = advanceCommit({ ...state, members: [...servers], matchIndex });
    }`;
  expect(await grading.diagnose(root, join(root, "exercises/24-build-a-store/store.ts"), source)).toEqual([]);
});
