/** Judges `17-two-and-three-phase-commit/three-phase-timeout`: the schedule is played with and without taking over. */
import { always, grading, threePhaseCommit, threePhaseCommitWith, threePhaseRules } from "distlab";
import type { Property, SimulateOptions, ThreePhaseState, World } from "distlab";

/** Of the participants only: that C decides differently from one of them is the chapter's own run. */
const together: Property = always("no participant commits where the other aborts", (world: World) => {
  const phases = ["P1", "P2"].map((node) => (world.state(node) as ThreePhaseState | null)?.phase);
  if (!phases.includes("commit") || !phases.includes("abort")) return true;
  return phases[0] === "commit" ? "P1 has committed and P2 has aborted" : "P2 has committed and P1 has aborted";
});

/** Once they have voted they wait, as in two-phase commit. */
const patient = threePhaseCommitWith({
  silence(state, out, config) {
    if (state.phase === "working") threePhaseRules.silence(state, out, config);
    else out.setTimer("silence", [config.replyTimeoutMs, config.replyTimeoutMs]);
  },
});

const wrong = { protocol: threePhaseCommit({ participants: 2 }), properties: [together] } as SimulateOptions;
const correct = { protocol: patient({ participants: 2 }), properties: [together] } as SimulateOptions;

/** The length of the shortest run that there is. */
const par = 8;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const phases = ["P1", "P2"].map((node) => (states[node] as ThreePhaseState | null)?.phase);
  const lacking = (["commit", "abort"] as const).filter((phase) => !phases.includes(phase));
  return `no participant has decided to ${lacking.join(" or to ")}: P1's phase is "${phases[0]}", and P2's is "${phases[1]}"`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "A node that takes over asks only the nodes after it, and assumes that silent nodes have crashed. The order is C, P1, P2.",
      checks: ["one participant commits"],
    },
    {
      text: "P1 must vote and then abort. Its timer `silence` makes it take over, and its timer `replies` makes it decide from what it knows.",
      checks: ["one participant commits"],
    },
    {
      text: "C needs both votes and its own timer to commit. It sends P2 three messages: CanCommit, PreCommit, Decision. Which of them must arrive?",
      checks: ["one participant commits", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference: "The reference solution has eight moves, and no schedule has fewer.",
  checks: [
    grading.possible({
      name: "every move is possible, and is a delivery or a timer",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1. Only a timer that is set can fire, and only leaders have the timer `replies`. Nodes do not crash here.",
      wrong,
      kinds: ["deliver", "timer"],
    }),
    grading.breaks({
      name: "one participant commits and the other aborts, but not if the participants wait for C",
      points: 5,
      hint: "Only P1 and P2 count here, not C. In which phase is each of them at the end of your schedule?",
      wrong,
      correct,
      par,
      missed,
    }),
    grading.short({
      points: 1,
      hint: `${par} moves are enough. Which of yours change nothing?`,
      wrong,
      most: par * 1.5,
    }),
  ],
});
