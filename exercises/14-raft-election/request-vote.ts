/**
 * Should this server vote?
 *
 * A candidate asks this server for its vote. Answer so that no term gets two leaders, even if this server crashes, and
 * so that a candidate that cannot win holds nobody up. Follow lines 1, 2 and 4 of the chapter's summary, and the
 * paragraph above them, on timers and logs. (This is the RequestVote rule in figure 2 of the Raft paper.)
 *
 * The server's `role` may be "follower", "candidate" or "leader". The summary's `term` is `state.currentTerm`, and an
 * empty `votedFor` is `null`. You may leave `votesGranted` as it is.
 * - To save: `out.save({ currentTerm, votedFor })`.
 * - To set the election timer: `out.setTimer("election", config.electionTimeoutMs)`.
 * - To stop sending heartbeats: `out.cancelTimer("heartbeat")`.
 * - To reply Vote: `out.send(candidate, { kind: "RequestVoteReply", term, voteGranted: true })`, with the server's own
 *   term. A server that refuses may reply with `voteGranted: false`, or stay silent.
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
