/**
 * A late refusal confirms a read.
 *
 * There are three servers, A, B and C, with a read index. For each read the leader begins a new round: it counts 1, 2,
 * 3 … within its term, and sends the number in an AppendEntries. It answers the read once it has committed an entry of
 * its own term, and a majority, itself included, has replied in this term with that round or a later one. In this
 * cluster, a follower copies the round into *every* reply, even when it refuses a request from an earlier term.
 *
 * Write a schedule of moves in which Ben is told that he has the seat, and Sam then asks and is told that it is free.
 * In a correct cluster, the same moves must do no harm; that run stops at the first impossible move. The last
 * check allows at most 33 moves.
 *
 * At the beginning A leads term 1 and has written one entry. These messages are on their way, each the first on its link:
 * - from A to B and from A to C, with that entry;
 * - from Ann to A, asking whose seat it is;
 * - from Ben to B, booking the seat.
 *
 * Sam asks A whose seat it is when his timer `next` fires. No client asks twice. A leader sends an AppendEntries to both
 * other servers when it is elected, and for each read or booking. After a refusal it sends the missing entries at once.
 *
 * A move is one of
 * - `{ kind: "deliver", from: "Ann", to: "A", nth: 1 }`: the first message that Ann sent to A arrives. Messages may
 *   arrive in any order, or never;
 * - `{ kind: "timer", node: "B", timer: "election" }`: B's election timer fires;
 * - `{ kind: "timer", node: "Sam", timer: "next" }`: Sam sends his question;
 * - `{ kind: "crash", node: "A" }` and `{ kind: "restart", node: "A" }`.
 *
 * Try it: `npx distlab check 15-raft-log/late-refusal`, or the Check button on the page.
 */
import type { Move } from "distlab";

export const schedule: Move[] = [];
