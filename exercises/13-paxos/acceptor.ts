/**
 * The acceptor.
 *
 * Write the two rules of a Paxos acceptor. Its state has two fields, which are `null` at first:
 * - `acceptor.promised`: the highest ballot that it has promised;
 * - `acceptor.accepted`: the last value that it accepted, with its ballot, `{ ballot, value }`.
 * A ballot is `{ round, proposer }`. Ballots are ordered by round, and then by the proposer's name. You may import
 * `compareBallots` from "distlab", as the chapter does.
 *
 * - `prepare`: unless it has promised or accepted a higher ballot, the acceptor promises this one. It replies
 *   `{ kind: "Promise", ballot, accepted }`, where `accepted` is what it has accepted so far.
 * - `accept`: unless it has promised or accepted a higher ballot, the acceptor accepts the value. It replies
 *   `{ kind: "Accepted", ballot, value }`. It may raise `promised` as well, or leave it.
 *
 * The same request may come twice, and is answered twice. If the ballot is too low, change nothing. Then you may reply
 * `{ kind: "Refused", ballot, promised }`, or not at all.
 *
 * Reply with `out.send(proposer, …)`. Before that, save the state with `out.save(acceptor)`: after a crash, the
 * acceptor continues with the state that it saved last. A value may be any plain data except `null`. It may be `0`,
 * `""` or `false`.
 *
 * Try it: `npx distlab check 13-paxos/acceptor`, or the Check button on the page.
 */
import type { AcceptorOut, Ballot, Data, NodeId, PaxosAcceptor } from "distlab";

export function prepare(
  acceptor: PaxosAcceptor,
  request: { ballot: Ballot },
  proposer: NodeId,
  out: AcceptorOut,
): void {
  void [acceptor, request, proposer, out]; // Your answer goes here, instead of this line.
}

export function accept(
  acceptor: PaxosAcceptor,
  request: { ballot: Ballot; value: Data },
  proposer: NodeId,
  out: AcceptorOut,
): void {
  void [acceptor, request, proposer, out]; // And here.
}
