/** Judges `11-quorums/overlap-is-not-enough`: the schedule is played on a store of quorums, and on the ABD register. */
import { abdRegister, grading, linearizable, models, quorumStore } from "distlab";
import type { SimulateOptions } from "distlab";

const clients = { Ann: [{ kind: "write", value: "lamp" }], Ben: [{ kind: "read" }, { kind: "read" }] } as const;
const properties = [linearizable(models.register())];
const wrong = {
  protocol: quorumStore({ replicas: 3, writeQuorum: 2, readQuorum: 2, clients, retryMs: Infinity }),
  properties,
} as SimulateOptions;
const correct = {
  protocol: abdRegister({ clients, retryMs: Infinity, pauseMs: [1, 9] }),
  properties,
} as SimulateOptions;

/** How many moves the shortest schedule has. */
const par = 12;

/** Which part of the goal a schedule has not reached. */
function missed({ operations }: grading.ScheduleEnd): string {
  const reads = operations.filter(({ client, ended }) => client === "Ben" && ended !== undefined);
  const [first, second] = reads.map(({ result }) => JSON.stringify(result));
  if (first === undefined) return "Ben's first read has not ended";
  if (second === undefined) return `Ben's first read returns ${first}, and his second read has not ended`;
  return `Ben reads ${first} and then ${second}: the second value is not older than the first`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "Once the write has ended, two replicas have it, and every read finds it. So the write must still be going on during both reads.",
      checks: ["the second read"],
    },
    {
      text: "Only one replica has the lamp. The first read uses that replica's answer, and the second read uses the answers from the other two.",
      checks: ["the second read"],
    },
    {
      text: "After the first read, Ben sends a repair to the replica that was out of date. His next question to this replica is therefore his third message to it.",
      checks: ["every move"],
    },
    {
      text: "The write needs only its timer and one delivery. Each read needs its timer, two questions and two answers.",
      checks: ["at most"],
    },
  ],
  difference: "The reference solution has twelve moves: two for the write, and five for each read.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts all messages from one sender to one receiver, starting at 1, repairs included.",
      wrong,
    }),
    grading.breaks({
      name: "the second read returns an older value than the first, but not with the ABD register",
      points: 5,
      hint: "Have both of Ben's reads ended? Each needs two answers. Which replicas have the lamp when they answer?",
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
