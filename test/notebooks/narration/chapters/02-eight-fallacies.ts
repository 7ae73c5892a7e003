/** Chapter 02's narrated runs: after a lost reply, one till orders twice, and another stops. */
import type { Story } from "../chapters";
import type { Seen } from "../oracle";

const sentIn = ({ step }: Seen) => step.find(({ kind }) => kind === "send");

const asks = (seen: Seen, kind: string) => sentIn(seen).node === "till" && sentIn(seen).message.kind === kind;
const parcelsIn = ({ state }: Seen) => state("warehouse-1").parcels;

export const retriedOrder: Story = {
  cell: "retried-order",
  claims: [
    [/The till looks up a (\w+)\./, (seen, name) => asks(seen, "items") && String(sentIn(seen).message.names) === name],
    [/The till asks for the template\./, (seen) => asks(seen, "template")],
    [/The till sends the order\./, (seen) => asks(seen, "ship")],
    [
      /The warehouse ships a (\w+) to (\w+)\./,
      (seen, name, to) => {
        const parcel = parcelsIn(seen)[seen.stateBefore("warehouse-1").parcels.length];
        return String(parcel.names) === name && parcel.to === to;
      },
    ],
    [
      /The warehouse refuses the order\./,
      (seen) =>
        seen.event.message.kind === "ship" && parcelsIn(seen).length === seen.stateBefore("warehouse-1").parcels.length,
    ],
    [
      /The warehouse has shipped (\d+) orders?\./,
      ({ all }, count) => all("send", "ok").filter(({ message }) => message.result === true).length === +count,
    ],
    [/The till shows “(.+)”\./, ({ state }, screen) => state("till").sales.at(-1).screen === screen],
    [/The till gave up, and shows “No answer”\./, ({ state }) => state("till").sales.at(-1).screen === "No answer"],
    [/The till shows nothing\./, ({ state }) => state("till").sales.length === 0],
  ],
  facts: [[/till: shows “(.+)”/, ({ state }, screen) => state("till").sales.at(-1).screen === screen]],
  opposites: [["bicycle", "tricycle"]],
  guards: [],
  edits: [
    ["attempt <= 3", "attempt <= 1"],
    ["order, password: secret", 'order, password: "guess"'],
  ],
  vary: (seed) => (seed % 2 === 0 ? { network: { latencyMs: [2, 20] } } : {}),
  solution: [{ stop: /^The warehouse ships/, click: /^Link between/, choose: "is cut" }],
};

export const story: Story = {
  cell: "first-day",
  claims: [
    [
      /A customer pays, so the till sends “take (\d+)”\./,
      (seen, bikes) => sentIn(seen).node === "till" && sentIn(seen).message.bikes === +bikes,
    ],
    [
      /The store lowers its count from (\d+) to (\d+), and replies\./,
      (seen, from, to) =>
        seen.stateBefore("store").left === +from && seen.state("store").left === +to && sentIn(seen).to === "till",
    ],
    [
      /The reply arrives, and sale (\d+) is complete\./,
      ({ event, state, stateBefore }, sale) =>
        event.from === "store" && state("till").sold === +sale && stateBefore("till").sold < +sale,
    ],
    [/The till asks for the next bicycle\./, (seen) => sentIn(seen).message.kind === "take"],
    [
      /The till's count of sales is (\d+), and the store's is (\d+)\./,
      ({ state }, sold, taken) => state("till").sold === +sold && state("store").left === 100 - +taken,
    ],
    [
      /The run ends at (\d+) ms, since nothing else can ever happen\./,
      ({ run, at }, ms) => run.why !== "time" && Math.round(at) === +ms,
    ],
    [
      /The till waits for ever, because nothing tells it that no reply is coming\./,
      ({ all, state }) =>
        state("till").sold < 5 &&
        all("send").every(({ id }) => [...all("deliver"), ...all("lose")].some((end) => end.id === id)),
    ],
  ],
  facts: [
    [/store: (\d+) bicycles left/, ({ state }, left) => state("store").left === +left],
    [/till: (\d+) of 5 sales complete/, ({ state }, sold) => state("till").sold === +sold],
  ],
  opposites: [["lowers", "raises"]],
  guards: [],
  edits: [
    ["state.left -= bikes;", ""],
    ["bikes: 1", "bikes: 2"],
  ],
  vary: (seed) => (seed % 2 === 0 ? { network: { latencyMs: [2, 20] } } : {}),
  solution: [{ stop: /^A customer pays/, click: /^take 1/, choose: "is lost" }],
};
