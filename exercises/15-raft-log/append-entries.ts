/**
 * How a follower appends entries.
 *
 * A follower gets an Append from a leader. Bring its log into line with the leader's, and never lose a committed entry,
 * although requests may arrive late, twice and in any order. Follow lines 1, 2 and 10 to 12 of the chapter's summary.
 * Votes, timers and saving are done for you.
 * - `server` is `{ currentTerm, log, commitIndex }`. An entry is `{ term, command }`, and entry 1 is `log[0]`.
 * - `request` has the leader's `term`, and the four parts of the summary's Append: `prevLogIndex` (i), `prevLogTerm`
 *   (the term of entry i), `entries` (perhaps none) and `leaderCommit`.
 *
 * Return `{ server, success }`: the follower's new state, and `true` for Saved or `false` for Refused. Do not change
 * what you are given: return a new server.
 *
 * Try it: `npx distlab check 15-raft-log/append-entries`, or the Check button on the page.
 */
import type { AppendRequest, AppendResult, LogServer } from "distlab";

export function appendEntries(server: LogServer, request: AppendRequest): AppendResult {
  void request; // term, prevLogIndex, prevLogTerm, entries, leaderCommit
  return { server, success: false }; // Your answer goes here, instead of these lines.
}
