/** Judges `08-replication/lost-write`: the schedule is played on a semi-synchronous store, and on a synchronous one. */
import { acknowledgedIsKept, grading, primaryBackup } from "distlab";
import type { ReplicationMode, SimulateOptions } from "distlab";

const store = (mode: ReplicationMode): SimulateOptions =>
  ({
    protocol: primaryBackup({
      mode,
      promotions: [{ node: "C", atMs: 100 }],
      clients: { Ann: [{ kind: "write", value: "red", at: "A" }] },
    }),
    properties: [acknowledgedIsKept],
  }) as SimulateOptions;
const wrong = store("semi-synchronous");
const correct = store("synchronous");

/** How many moves the shortest schedule has. */
const par = 6;

/** Which part of the goal a schedule has not reached. */
function missed({ states, operations }: grading.ScheduleEnd): string {
  const { role, log = [] } = (states["C"] ?? {}) as { role?: string; log?: readonly string[] };
  if (log.includes("red")) return 'nothing is lost: C holds "red"';
  const [write] = operations;
  if (write?.ended === undefined || (write.result as { kind?: string } | null)?.kind === "refused")
    return "Ann has not been told that her write is done, so no acknowledged write can be lost";
  return role === "primary"
    ? "the write is not lost"
    : "Ann's write is acknowledged, and C is not the primary at the end";
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "One backup needs Ann's write before A may acknowledge it. Which backup should that be, if the operator promotes C?",
      checks: ["write is lost"],
    },
    {
      text: "Four messages must arrive: Ann's request at A, the write at B, B's reply at A, and A's reply at Ann. A's message to C is still on its way when C becomes the primary.",
      checks: ["write is lost", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference: "The reference solution has six moves. No machine crashes: promoting the wrong backup is enough.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1. A replies to Ann only after a backup has told A that it has the write.",
      wrong,
    }),
    grading.breaks({
      name: "an acknowledged write is lost, but not with synchronous replication",
      points: 3,
      hint: "At the end of your schedule: has Ann been told that her write is done, who is the primary, and what does it hold?",
      wrong,
      correct,
      par,
      missed,
    }),
    grading.short({
      points: 1,
      hint: `The shortest schedule has ${par} moves. Which of your moves make no difference?`,
      wrong,
      most: par * 1.5,
    }),
  ],
});
