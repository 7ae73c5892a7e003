/** Judges `18-sagas/outbox`: each rule by itself, then every run with a crash, and a bad network for a while. */
import { grading, outbox } from "distlab";
import type {
  Data,
  Outbox,
  OutboxAnswer,
  OutboxConsumer,
  OutboxProducer,
  OutboxRulesOut,
  OutboxState,
  Random,
} from "distlab";

const shop = (placed: string[], waiting: string[]): OutboxProducer => ({ role: "producer", placed, outbox: waiting });
const warehouse = (...seen: string[]): OutboxConsumer => ({
  role: "consumer",
  seen: Object.fromEntries(seen.map((order) => [order, true as const])),
  parcels: seen.length,
});

const manyOrders = Array.from({ length: 1100 }, (_, index) => `order-${index + 1}`);

const rulesOf = (answer: grading.Answer): OutboxAnswer => ({
  place: answer.handler<OutboxAnswer["place"]>("place"),
  relay: answer.handler<OutboxAnswer["relay"]>("relay"),
  confirmed: answer.handler<OutboxAnswer["confirmed"]>("confirmed"),
  consume: answer.handler<OutboxAnswer["consume"]>("consume"),
});

const onDisk = (tried: { readonly saved: readonly Data[] }): OutboxState | null =>
  (tried.saved.at(-1) ?? null) as OutboxState | null;
const said = (tried: { readonly sent: readonly { readonly to: string; readonly message: Data }[] }): string[] =>
  tried.sent
    .map(({ to, message }) => `${(message as { kind: string }).kind} ${(message as { order: string }).order} to ${to}`)
    .toSorted();

const names = ["order-1", "order-2", "order-10", "order-11"];

type Rule = "confirmed" | "consume" | "place";

/** Something that happens at the shop or at the warehouse, whatever they know by then. No order is placed twice. */
function anyEvent(random: Random): [rule: Rule, known: string[], order: string] {
  const known = random.shuffled(names).slice(0, random.index(5));
  return random.chance(0.7)
    ? [random.pick(["confirmed", "consume"]), known, random.pick(names)]
    : ["place", known, "order-111"];
}

/** What the shop or the warehouse knows afterwards, and has saved. */
function outcome(rules: OutboxAnswer, rule: Rule, known: string[], order: string): Data {
  if (rule !== "consume") {
    const tried = grading.attempt(rules[rule], shop(names, known), (out) => [order, out]);
    const saved = (onDisk(tried) as OutboxProducer | null) ?? shop(names, known);
    // New orders may be put anywhere.
    const [now, disk] = [tried.state, saved].map(({ placed, outbox: waiting }) => [
      placed.toSorted(),
      waiting.toSorted(),
    ]);
    return { placed: now![0]!, outbox: now![1]!, "saved orders": disk![0]!, "saved outbox": disk![1]! };
  }
  const tried = grading.attempt(rules.consume, warehouse(...known), (out) => [order, out]);
  const saved = (onDisk(tried) as OutboxConsumer | null) ?? warehouse(...known);
  const seen = Object.keys(saved.seen).toSorted();
  return { parcels: tried.state.parcels, "saved parcels": saved.parcels, seen, messages: [...new Set(said(tried))] };
}

const right: OutboxAnswer = {
  place(producer, order, out) {
    producer.placed = [...producer.placed, order];
    producer.outbox = [...producer.outbox, order];
    out.save(producer);
  },
  relay: () => undefined,
  confirmed(producer, order, out) {
    producer.outbox = producer.outbox.filter((other) => other !== order);
    out.save(producer);
  },
  consume(consumer, order, out) {
    if (!consumer.seen[order]) consumer.parcels += 1;
    consumer.seen = { ...consumer.seen, [order]: true };
    out.save(consumer);
    out.send("producer", { kind: "OrderHeard", order });
  },
};

/** The learner's shop and warehouse, with the library's timers. */
function shopWith(answer: grading.Answer, orders: number): Outbox {
  const rules = rulesOf(answer);
  const library = outbox({ orders });
  const within = (out: unknown): OutboxRulesOut => out as OutboxRulesOut;
  return {
    ...library,
    onMessage(state, message, _from, out) {
      if (state.role === "consumer" && message.kind === "OrderPlaced") rules.consume(state, message.order, within(out));
      else if (state.role === "producer" && message.kind === "OrderHeard")
        rules.confirmed(state, message.order, within(out));
    },
    onTimer(state, timer, out) {
      if (state.role !== "producer") return;
      if (timer === "relay") {
        rules.relay(state, within(out));
        out.setTimer("relay", [200, 200]);
        return;
      }
      rules.place(state, `order-${state.placed.length + 1}`, within(out));
      if (state.placed.length < orders) out.setTimer("place", [1, 400]);
    },
  };
}

const contract = outbox().contract!;

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["place", "relay", "confirmed", "consume"],
  hints: [
    {
      text: "If two changes must happen together or not at all, write them with one `out.save`.",
      checks: ["being placed", "in every run"],
    },
    {
      text: "An order leaves the outbox when it is acknowledged, not when it is sent.",
      checks: ["the relay sends", "an acknowledged order"],
    },
    {
      text: "An acknowledgement may be lost. What does the shop do then? And what must the warehouse answer?",
      checks: ["the warehouse packs", "lost and repeated"],
    },
    "Assign new lists and records, such as `producer.placed = [...producer.placed, order]`, and save once, before you send. `relay` sends the whole outbox every time, and `consume` acknowledges every copy of an order.",
    {
      text: "An acknowledgement may be late or repeated. Remove only the order that it names, and save that.",
      checks: ["an acknowledged order", "any order and"],
    },
  ],
  difference:
    "In the reference solution only the relay sends orders. If `place` also sends the order, after saving it, the warehouse hears of it sooner.",
  checks: [
    grading.example({
      name: "a crash while an order is being placed neither loses an order nor invents one",
      points: 2,
      hint: "Suppose the shop crashes between any two of these effects. What is on its disk, and what has the warehouse heard?",
      run(answer) {
        const tried = grading.attempt(rulesOf(answer).place, shop(["order-1"], []), (out) => ["order-2", out]);
        grading.expectEqual(
          (onDisk(tried) as OutboxProducer | null)?.placed ?? [],
          ["order-1", "order-2"],
          "the saved orders after order-2 was placed",
        );
        const isWhole = tried.saved.every((saved) => {
          const { placed, outbox: waiting } = saved as OutboxProducer;
          return placed.includes("order-2") === waiting.includes("order-2");
        });
        grading.expectTrue(isWhole, "one save has order-2 in only one of the two lists");
        const first = tried.effects.findIndex(({ kind }) => kind === "send");
        const isSaved = first < 0 || tried.effects.slice(0, first).some(({ kind }) => kind === "save");
        grading.expectTrue(isSaved, "a message is sent before the order is saved");
      },
      largeCase(answer) {
        const { state } = grading.attempt(rulesOf(answer).place, shop([...manyOrders], [...manyOrders]), (out) => [
          "order-1101",
          out,
        ]);
        grading.expectEqual(
          state.outbox.length,
          1101,
          "the length of an outbox with 1,100 orders, after one more is placed",
        );
      },
    }),
    grading.example({
      name: "the relay sends every waiting order, and a lost message does not lose the order",
      points: 1,
      hint: "Suppose one of these messages is lost. How does the warehouse ever hear of that order?",
      run(answer) {
        const before = shop(["order-1", "order-2", "order-3"], ["order-2", "order-3"]);
        const tried = grading.attempt(rulesOf(answer).relay, before, (out) => [out]);
        grading.expectEqual(
          [said(tried), tried.state.outbox],
          [
            ["OrderPlaced order-2 to consumer", "OrderPlaced order-3 to consumer"],
            ["order-2", "order-3"],
          ],
          "what is sent with order-2 and order-3 in the outbox, and the outbox afterwards",
        );
      },
    }),
    grading.example({
      name: "an acknowledged order leaves the outbox, in memory and on disk, and no other order does",
      points: 1,
      hint: "What should the outbox hold after the call, in memory and on disk?",
      run(answer) {
        const rule = rulesOf(answer).confirmed;
        const both = shop(["order-1", "order-2"], ["order-1", "order-2"]);
        const tried = grading.attempt(rule, both, (out) => ["order-2", out]);
        grading.expectEqual(
          [tried.state.outbox, (onDisk(tried) as OutboxProducer | null)?.outbox ?? null],
          [["order-1"], ["order-1"]],
          "the outbox in memory and the saved one, after order-2 was acknowledged",
        );
        const again = grading.attempt(rule, shop(["order-1", "order-2"], ["order-1"]), (out) => ["order-2", out]);
        grading.expectEqual(
          [again.state.outbox, again.state.placed],
          [["order-1"], ["order-1", "order-2"]],
          "the outbox and the placed orders, after order-2 was acknowledged again",
        );
        const alike = shop(["order-1", "order-10"], ["order-1", "order-10"]);
        const { state } = grading.attempt(rule, alike, (out) => ["order-1", out]);
        grading.expectEqual(
          state.outbox,
          ["order-10"],
          "the outbox with order-1 and order-10, after order-1 was acknowledged",
        );
      },
    }),
    grading.example({
      name: "the warehouse packs one parcel for each order, and acknowledges every time",
      points: 2,
      hint: "Suppose the warehouse crashes between any two of these effects, or its reply is lost. What happens next?",
      run(answer) {
        const rule = rulesOf(answer).consume;
        const first = grading.attempt(rule, warehouse(), (out) => ["order-1", out]);
        const packed = warehouse("order-1") as unknown as Data;
        grading.expectEqual(
          [onDisk(first) as Data, said(first)],
          [packed, ["OrderHeard order-1 to producer"]],
          "what is saved and sent when order-1 arrives",
        );
        const isWhole = first.saved.every((saved) => {
          const { seen, parcels } = saved as OutboxConsumer;
          return parcels === Object.keys(seen).length;
        });
        grading.expectTrue(isWhole, "one save has the parcel without the order's name, or the name without the parcel");
        const kinds = first.effects.map(({ kind }) => kind);
        grading.expectTrue(
          kinds.indexOf("save") < kinds.indexOf("send"),
          "it acknowledges the order before it has saved it",
        );
        const again = grading.attempt(rule, warehouse("order-1"), (out) => ["order-1", out]);
        grading.expectEqual(
          [again.state.parcels, said(again)],
          [1, ["OrderHeard order-1 to producer"]],
          "the number of parcels and the reply, when order-1 arrives again",
        );
      },
      largeCase(answer) {
        let state = warehouse(...manyOrders);
        for (const order of ["order-1101", "order-1"])
          state = grading.attempt(rulesOf(answer).consume, state, (out) => [order, out]).state;
        grading.expectEqual(state.parcels, 1101, "the number of parcels after 1,101 orders and a copy of the first");
      },
    }),
    grading.generated({
      name: "any order and any acknowledgement, whatever came before",
      points: 1,
      hint: "What should this call change, and what must stay as it is?",
      count: 300,
      input: anyEvent,
      expected: (...given) => outcome(right, ...given),
      call: (answer, given) => outcome(rulesOf(answer), ...given),
      describe: ([rule, known, order]) =>
        rule !== "consume"
          ? `the outbox has ${known.join(", ") || "nothing"}, and ${order} is ${rule === "place" ? "placed" : "acknowledged"}`
          : `the warehouse knows ${known.join(", ") || "no order"}, and ${order} arrives`,
    }),
    grading.exhaustive({
      name: "in every run with a crash, no order is lost, invented or packed twice",
      points: 3,
      hint: "At the moment of the crash, what has each side saved, and which messages are on their way?",
      explore: (answer) => ({
        protocol: shopWith(answer, 2),
        properties: [...contract.safety, ...contract.liveness],
        network: "persistent",
        faults: { crashes: 1, restarts: 1 },
        limits: { states: 60_000 },
      }),
    }),
    grading.seeds({
      name: "with lost and repeated messages, all orders are packed in the end and the outbox is empty",
      points: 2,
      hint: "Find the last message about the order that is missing. Which side should have sent it again, or answered it?",
      seeds: 40,
      simulate: (answer) => ({
        run: (seed) => ({
          protocol: shopWith(answer, 3),
          network: { latencyMs: [1, 60], loss: 0.3, duplication: 0.2 },
          faults: [
            {
              kind: "crash",
              node: seed % 2 === 0 ? "consumer" : "producer",
              atMs: 100 + 20 * (seed % 13),
              restartAtMs: 500,
            },
          ],
          untilMs: 8000,
          seed,
        }),
        properties: contract.safety,
        check({ states }) {
          const { producer, consumer } = states as unknown as { producer: OutboxProducer; consumer: OutboxConsumer };
          if (consumer.parcels !== 3)
            return `after 8 seconds the warehouse has packed ${grading.counted(consumer.parcels, "parcel")} for 3 orders`;
          return producer.outbox.length === 0 || `after 8 seconds the outbox still has ${producer.outbox.join(", ")}`;
        },
      }),
    }),
  ],
});
