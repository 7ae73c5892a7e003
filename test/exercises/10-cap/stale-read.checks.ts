/** Judges `10-cap/stale-read`: the schedule is played on an asynchronous store, and on a synchronous one. */
import { grading, linearizable, models, primaryBackup } from "distlab";
import type { ReplicationMode, SimulateOptions } from "distlab";

const store = (mode: ReplicationMode): SimulateOptions =>
  ({
    protocol: primaryBackup({
      mode,
      clients: { Ann: [{ kind: "write", value: "red", at: "A" }], Ben: [{ kind: "read", at: "C" }] },
    }),
    properties: [linearizable(models.register())],
  }) as SimulateOptions;
const wrong = store("asynchronous");
const correct = store("synchronous");

/** How many moves the shortest schedule has. */
const par = 6;

/** Which part of the goal a schedule has not reached. */
function missed({ operations }: grading.ScheduleEnd): string {
  const [write, read] = ["Ann", "Ben"].map((name) => operations.find(({ client }) => client === name));
  if (read?.ended === undefined) return `Ben's read has not ${read === undefined ? "begun" : "ended"}`;
  if (read.result === "red") return 'Ben reads "red", which is the newest value';
  if (write?.ended === undefined) return "Ann's write has not ended, so the old value that Ben reads is not stale";
  return `Ben's read began in move ${read.began}, and Ann's write ended only in move ${write.ended}: the old value is allowed`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "A read is stale only if the write had ended before the read began. When does Ann's write end?",
      checks: ["already replaced"],
    },
    {
      text: "First Ann's three moves: she sends, her request arrives at A, A's reply arrives at Ann. Then the same three moves for Ben and C.",
      checks: ["already replaced", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference:
    "The reference solution has six moves, three for each client. A's messages to B and C are still on their way in the end.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1. A reply exists only after its request has arrived.",
      wrong,
    }),
    grading.breaks({
      name: "Ben reads a value that was already replaced, but not with synchronous replication",
      points: 3,
      hint: "Has Ben's read ended, and had Ann's write ended before it began? If the two overlap in time, Ben may read either value.",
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
