/** Judges `22-logs-and-streams/count-twice`: the schedule is played on a counter with two saves, and on one with one. */
import { always, grading, streamCounter } from "distlab";
import type { Property, SimulateOptions, StreamState } from "distlab";

const notTwice: Property = always<StreamState>("the counter has not counted both orders twice", (world) => {
  const state = world.state("counter");
  return state?.role !== "counter" || state.count < 4 || `there are two orders, and the counter shows ${state.count}`;
});

const counting = (saves: "count first" | "together"): SimulateOptions =>
  ({ protocol: streamCounter({ orders: 2, batch: 2, saves }), properties: [notTwice] }) as SimulateOptions;
const wrong = counting("count first");

/** The length of the shortest run that there is: five moves, and the crash within one of them. */
const par = 6;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const state = states["counter"] as StreamState | null;
  return state?.role === "counter"
    ? `the counter shows ${state.count} at the end, not 4`
    : "the counter is down at the end";
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "The counter must crash after it has counted, and before it has saved the offset.",
      checks: ["four orders"],
    },
    {
      text: "Of its three saves, two must take place. Then the saved count is 2, and the saved offset is still 0.",
      checks: ["four orders"],
    },
    {
      text: "After the restart, the counter asks again. This is its second message to the log, and the answer is the log's second message to the counter.",
      checks: ["every move"],
    },
    {
      text: "One crash is enough, because one batch holds both orders. Stop as soon as the counter shows 4.",
      checks: ["at most"],
    },
  ],
  difference: "The reference solution has five moves, and no schedule has fewer.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one node to the other, starting at 1. A message must have been sent before it can arrive, and a node must be down before it can restart.",
      wrong,
      kinds: ["deliver", "restart"],
    }),
    grading.breaks({
      name: "the counter shows four orders, but not if it saves only once",
      points: 4,
      hint: "What has the counter saved when it crashes, and what does it read after the restart?",
      wrong,
      correct: counting("together"),
      par,
      missed,
    }),
    grading.short({ points: 1, hint: "Five moves are enough. Which of yours change nothing?", wrong, most: 7 }),
  ],
});
