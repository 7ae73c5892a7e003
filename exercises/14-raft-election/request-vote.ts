/**
 * Should this server vote?
 *
 * A candidate asks this server for its vote. Write the RequestVote rule from figure 2 of the Raft paper (sections 5.1,
 * 5.2 and 5.4.1):
 * - If the request has a higher term, the server adopts that term and becomes a follower that has not voted yet. A
 *   leader that steps down also cancels its heartbeats (`out.cancelTimer("heartbeat")`) and sets its election timer.
 *   You may leave `votesGranted` as it is.
 * - A server gives one vote per term. It votes only for a candidate of its current term whose log is at least as up to
 *   date as its own: the log with the later last term wins; if the last terms are equal, the longer log wins. If a
 *   candidate that already has this server's vote asks again, it gets the vote again: the first reply may have been
 *   lost.
 * - A new term and a vote are saved before the reply is sent: `out.save({ currentTerm, votedFor })`.
 * - Giving a vote restarts the election timer: `out.setTimer("election", config.electionTimeoutMs)`. A refusal does
 *   not, even if the request has a higher term.
 * - The reply is `out.send(candidate, { kind: "RequestVoteReply", term, voteGranted })`, with the server's own term. A
 *   server that refuses may also stay silent.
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
