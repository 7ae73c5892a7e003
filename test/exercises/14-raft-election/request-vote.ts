/**
 * Should this server vote?
 *
 * A candidate asks this server for its vote. Decide so that no term gets two leaders, and no acknowledged write is
 * lost. Refuse only when you must, since a refusal can cost the cluster another election. The Raft paper sums up its
 * rules on one page, *figure 2*, which one of the checks mentions. You need only what follows.
 *
 * Requests may arrive late, twice and in any order, and replies may be lost. This server can crash between any two
 * calls to `out`, and restarts with only its log and its last save. A write is acknowledged once a majority has it,
 * and every log is brought into line with a new leader's. The rest of the server relies on these conventions:
 * - **Terms.** A server that hears of a higher term adopts it and becomes a follower, whatever it replies. It takes no
 *   part in earlier terms. A crash must undo neither a reply nor a term that the server has adopted.
 * - **State.** `role` is "follower", "candidate" or "leader". `votedFor` is the server's vote in `currentTerm`, or
 *   `null`. Leave `votesGranted` and the log as they are. To save, call `out.save({ currentTerm, votedFor })`.
 * - **Logs.** Of two logs, the one whose last entry has the higher term (`lastLogTerm`) is more *up to date*. If those
 *   terms are equal, the longer one is (`lastLogIndex`).
 * - **Timers.** Call `out.setTimer("election", config.electionTimeoutMs)` whenever the server grants a request or stops
 *   leading, and at no other time. Only a leader sends heartbeats, and `out.cancelTimer("heartbeat")` stops them.
 * - **Replies.** To vote, call `out.send(candidate, { kind: "RequestVoteReply", term, voteGranted: true })`. To refuse,
 *   send `voteGranted: false`, or stay silent. `term` is always the server's own.
 *
 * Try it: `npx distlab check 14-raft-election/request-vote`, or the Check button on the page.
 */
import type { NodeId, RaftElectionConfig, RaftElectionOut, RaftElectionState, RequestVote } from "distlab";

export function requestVote(
  state: RaftElectionState, // role, currentTerm, votedFor, votesGranted, lastLogIndex, lastLogTerm: change it in place
  request: RequestVote, // term, lastLogIndex, lastLogTerm
  candidate: NodeId,
  out: RaftElectionOut,
  config: RaftElectionConfig,
): void {
  void [state, request, candidate, out, config]; // Your answer goes here, instead of this line.
}
