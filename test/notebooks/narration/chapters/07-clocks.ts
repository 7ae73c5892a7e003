/** Chapter 07's narrated run: Lamport clocks along a chain of notes. */
import type { Story } from "../chapters";
import { sameSet, type Seen } from "../oracle";

const show = ({ run, state }: Seen, clocks: string) =>
  sameSet(
    clocks.split(/, | and /),
    run.nodes.filter(state).map((node) => `${state(node).time} at ${node}`),
  );

export const story: Story = {
  cell: "three-nodes",
  claims: [
    [
      /Time runs downwards\. Before any event, the clocks show (.+)\./,
      (seen, clocks) => seen.all("timer").length === 0 && show(seen, clocks),
    ],
    [
      /No note has arrived, so each node knows only its own events: the clocks show (.+)\./,
      (seen, clocks) => seen.all("deliver").length === 0 && show(seen, clocks),
    ],
    [
      /An event takes (\w)'s clock from (\d+) to (\d+)\./,
      ({ event, state, stateBefore }, node, from, to) =>
        event.node === node && stateBefore(node).time === +from && state(node).time === +to,
    ],
    [
      /It sends (\w) a note that carries (\d+)\./,
      ({ step }, to, time) => step.some((one) => one.kind === "send" && one.to === to && one.message.time === +time),
    ],
    [
      /(\w)'s clock shows (\d+) when (\w)'s note brings (\d+)\./,
      ({ event, stateBefore }, node, own, from, time) =>
        event.node === node && event.from === from && event.message.time === +time && stateBefore(node).time === +own,
    ],
    [
      /(\w) adds one to the larger number, (\d+), and gets (\d+)\./,
      ({ event, state, stateBefore }, node, larger, next) =>
        Math.max(event.message.time, stateBefore(node).time) === +larger &&
        +next === +larger + 1 &&
        state(node).time === +next,
    ],
    [
      /(\w) sets its clock to (\d+)\./,
      ({ event, state }, node, next) => event.node === node && state(node).time === +next,
    ],
    [/In the end, the clocks show (.+?)\./, show],
    [
      /Each receiver's clock is ahead of the note that it got\./,
      ({ all, state }) => all("deliver").every(({ node, message }) => state(node).time > message.time),
    ],
  ],
  opposites: [["larger", "smaller"]],
  guards: [],
  edits: [
    ["Math.max(own, sent) + 1", "own + 1"],
    ["(own) => own + 1", "(own) => own + 2"],
  ],
  solution: [{ stop: /A's note brings/, click: /^note with 3/, choose: "is lost" }],
};
