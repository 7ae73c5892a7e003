/** Judges `18-sagas/dirty-read`: the schedule is played where orders overlap, and where one waits for the other. */
import { always, grading, sagaOrchestrated, sagaOrchestratedWith, sagaRules } from "distlab";
import type { Property, SagaState, SagaSaved, SimulateOptions, World } from "distlab";

const options = {
  orders: ["Ann's", "Bob's"],
  capacity: { reserve: 1 },
  willingness: { ship: "refuses" },
  tries: 99,
} as const;

/** The books say who was refused, and whose reservation was undone. */
const soldOutIsTrue: Property = always(
  "no customer is told that the bicycle is sold out because of an order that fails",
  (world: World) => {
    const shelf = (world.state("reserve") as SagaState | null) ?? (world.saved("reserve") as SagaSaved | null);
    const deeds = Object.entries(shelf?.books?.deeds ?? {});
    const refused = deeds.find(([, deed]) => deed === "refused");
    const undone = deeds.find(([, deed]) => deed === "undone");
    return (
      refused === undefined ||
      undone === undefined ||
      `${refused[0]} order was refused, and then ${undone[0]} reservation was undone: the bicycle is still there`
    );
  },
);

/** As a database would do it, and without the speed that sagas are for: an order begins when the one before has ended. */
const serial = sagaOrchestratedWith({
  proceed(state, order, out) {
    const open = Object.entries(state.orders).find(
      ([, { direction }]) => direction === "forward" || direction === "back",
    );
    if (open === undefined || open[0] === order) return sagaRules.proceed(state, order, out);
    const ended = state.orders[order]!.direction === "done" || state.orders[order]!.direction === "compensated";
    if (ended) sagaRules.proceed(state, open[0], out);
  },
});

const wrong = { protocol: sagaOrchestrated(options), properties: [soldOutIsTrue] } as SimulateOptions;
const correct = { protocol: serial(options), properties: [soldOutIsTrue] } as SimulateOptions;

/** The length of the shortest run that there is. */
const par = 14;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const deeds = Object.entries((states["reserve"] as SagaState | null)?.books?.deeds ?? {});
  const has = (wanted: string): boolean => deeds.some(([, deed]) => deed === wanted);
  const lacking = [
    ...(has("refused") ? [] : ["no order was refused"]),
    ...(has("undone") ? [] : ["no reservation was undone"]),
  ];
  const books = deeds.map(([order, deed]) => `${order} is "${deed}"`).join(", and ") || "there is nothing";
  return `${lacking.join(" and ")} at \`reserve\`: in its books, ${books}`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    {
      text: "Both orders are created, and then both ask for the bicycle. The order that gets it must go on to the carrier, be refused there, and be undone.",
      checks: ["an order is refused"],
    },
    {
      text: "A request and its answer are two moves. After `reserve`, the first order goes to `charge`, then to `ship`, and then back to `charge` to undo the payment.",
      checks: ["an order is refused"],
    },
    {
      text: "The last move is the third message to `reserve`, which undoes the reservation. Bob's order needs only one more thing before that: its request must reach `reserve`.",
      checks: ["an order is refused", "at most"],
    },
    {
      text: "Look at the first move that is not possible. A message can arrive only after it was sent, and `nth` counts each pair of sender and receiver separately, from 1.",
      checks: ["every move"],
    },
  ],
  difference: "The reference solution has fourteen moves, and no schedule has fewer.",
  checks: [
    grading.possible({
      name: "every move is possible, and is a delivery",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1, for Ann's and Bob's orders together. A message must have been sent before it can arrive. There are no other moves than deliveries.",
      wrong,
      kinds: ["deliver"],
    }),
    grading.breaks({
      name: "an order is refused because of another one that fails, but not if orders are handled one at a time",
      points: 4,
      hint: "At the end of your schedule, what do the books of `reserve` say about each of the two orders?",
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
