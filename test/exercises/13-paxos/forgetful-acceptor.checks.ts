/** Judges `13-paxos/forgetful-acceptor`: the schedule is played on nodes whose disks lose everything, and on good ones. */
import { always, grading, paxos } from "distlab";
import type { PaxosState, SimulateOptions } from "distlab";

const good = paxos({ proposals: { A: "Ann", C: "Bob" }, tries: 1, learners: ["A", "C"] });
/** The task asks for two learners that disagree, which is more than two majorities of acceptors. */
const learnersAgree = always<PaxosState>("at most one value is chosen", (world) => {
  const [ofA, ofC] = ["A", "C"].map((node) => world.state(node)?.learner.chosen);
  if (!ofA || !ofC || ofA.value === ofC.value) return true;
  return `A has learnt ${JSON.stringify(ofA.value)}, but C has learnt ${JSON.stringify(ofC.value)}`;
});
const properties = [learnersAgree];
const forgetful: typeof good = { ...good, start: (self, _saved, out) => good.start(self, null, out) };
const wrong = { protocol: forgetful, properties } as SimulateOptions;
const correct = { protocol: good, properties } as SimulateOptions;

/** How many moves the shortest schedule has. */
const par = 20;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const learned = ["A", "C"].map((node) => {
    const chosen = (states[node] as PaxosState | null)?.learner.chosen;
    return `${node} has learned ${chosen ? JSON.stringify(chosen.value) : "nothing"}`;
  });
  return `no two different values are learned: ${learned.join(", and ")}`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "Any two majorities share a node. This node must help to choose Ann, and then forget that it did.",
      checks: ["two values"],
    },
    {
      text: "A's ballot takes nine moves: its timer fires, and then Prepare, Promise, Accept and Accepted are each delivered twice, once between A and itself and once between A and B.",
      checks: ["two values", "at most"],
    },
    {
      text: "B sends Accepted to both learners, A and C. So when B promises C's ballot after the crash, that is its second message to C.",
      checks: ["two values"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference: "The reference solution has twenty moves: nine for each ballot, and a crash and a restart between them.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts all messages from one sender to one receiver, starting at 1. A node can be its own receiver.",
      wrong,
    }),
    grading.breaks({
      name: "two values are chosen, but not if the disks work",
      points: 5,
      hint: "At the end of your schedule, what have A and C learned, and from which majorities?",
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
