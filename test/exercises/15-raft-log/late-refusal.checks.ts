/** Judges `15-raft-log/late-refusal`: the schedule is played on a cluster without the guard, and on one with it. */
import { grading, linearizable, models, raft, withClients, withoutGuards } from "distlab";
import type { RaftState, SimulateOptions } from "distlab";

const whoseSeat = { kind: "get", key: "seat" } as const;

function cluster(guards: readonly string[]): SimulateOptions {
  const protocol = withClients(withoutGuards(raft({ members: 3, firstLeader: "A" }), guards), {
    Ann: { servers: ["A"], attempts: 1, operations: [whoseSeat] },
    Ben: { servers: ["B"], attempts: 1, operations: [{ kind: "put", key: "seat", value: "Ben" }] },
    Sam: { servers: ["A"], attempts: 1, operations: [whoseSeat], pauseMs: [1, 1] },
  });
  return { protocol, properties: [linearizable(models.keyValue())] };
}
const wrong = cluster(["confirms only rounds of the current term"]);
const correct = cluster([]);

/** The length of the solution. */
const par = 22;

/** Why A has not answered a read that has reached it. */
function waitsFor({ currentTerm, commitIndex, termStart, reads }: RaftState): string {
  if (commitIndex < termStart) return `A has not committed an entry of term ${currentTerm}`;
  return `no other server has confirmed round ${reads.at(-1)!.round} of term ${currentTerm}`;
}

/** Which part of the goal a schedule has not reached. */
function missed({ states, operations }: grading.ScheduleEnd): string {
  const [booking, read] = ["Ben", "Sam"].map((name) => operations.find(({ client }) => client === name));
  if (booking?.ended === undefined) return "Ben has not been told that he has the seat";
  if (read === undefined) return "Sam has not asked whose seat it is";
  if (read.began < booking.ended) {
    return `Sam asked in move ${read.began}, and Ben's booking ended only in move ${booking.ended}: either answer is allowed`;
  }
  if (read.ended !== undefined) return "Sam is told that the seat is Ben's, which is true";
  const server = states["A"] as RaftState | null;
  const isWaiting = server?.reads.some(({ client }) => client === "Sam") === true;
  return isWaiting ? `Sam's read waits at A, because ${waitsFor(server)}` : "no answer to his read has reached Sam";
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "Sam's read must be answered without any new reply. So A needs a reply that names Sam's round *before* Sam asks. Which other read can have the same round?",
      checks: ["stale value"],
    },
    {
      text: "Ann's read is round 1 of term 1. Hold back its AppendEntries to B, and let A lose its role and be elected again. Only then deliver the old request, and B's refusal.",
      checks: ["stale value"],
    },
    {
      text: "The refusal also makes A send its entries again, which lets A commit one of its own term. Then elect B with C's vote, and commit Ben's booking on B and C. Let nothing of this reach A.",
      checks: ["stale value", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference:
    "The reference solution has 22 moves. It uses B's refusal twice: to confirm the round, and to make A send the entries that B lacks.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1, also across a crash. A leader has no election timer.",
      wrong,
      kinds: ["deliver", "timer", "crash", "restart"],
    }),
    grading.breaks({
      name: "Sam reads a stale value, and a correct cluster survives the same moves",
      points: 5,
      hint: "When Sam's question reaches A, in which term does A lead, and which replies has it counted in that term?",
      wrong,
      correct,
      par,
      missed,
    }),
    grading.short({
      points: 2,
      hint: `${par} moves are enough. Which of yours change nothing?`,
      wrong,
      most: par * 1.5,
    }),
  ],
});
