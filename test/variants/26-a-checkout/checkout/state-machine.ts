// No queue: each order is a state machine in one row, which both workers advance by compare-and-set.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Row = { order: string; amount: number; step: string; decision: string | null; payment: string | null };

function* update(node: SequentialNode, key: string, change: (row: Row) => Row): Steps<Row> {
  for (;;) {
    const old = yield* node.call<Row>("db", { kind: "get", key });
    const row = change(old);
    if (yield* node.call("db", { kind: "commit", expect: { [key]: old }, set: { [key]: row } })) return row;
  }
}

const steps: Record<string, [service: string, next: Record<string, string>]> = {
  reserve: ["stock", { held: "charge", refused: "failed" }],
  charge: ["pay", { paid: "ship", refused: "release" }],
  ship: ["carrier", { shipped: "shipped", refused: "refund" }],
  refund: ["pay", { refunded: "release" }],
  release: ["stock", { released: "failed" }],
};

function* perform(node: SequentialNode, { order, amount, step, payment }: Row): Steps<string> {
  if (!steps[step]) {
    yield* node.call("mail", { kind: "notify", order, outcome: step });
    return "done";
  }
  const [service, next] = steps[step];
  const result = yield* node.call<string>(service, { kind: step, key: order, order, amount });
  return next[result === "pending" ? (payment ?? result) : result] ?? step;
}

function* advance(node: SequentialNode, row: Row): Steps<void> {
  while (row.step !== "done") {
    const [from, step] = [row.step, yield* perform(node, row)];
    if (step === from) return;
    row = yield* update(node, row.order, (now) => {
      if (now.step !== from) return now;
      if (step !== "ship") return { ...now, step };
      return now.decision === null ? { ...now, step, decision: "too late" } : { ...now, step: "refund" };
    });
  }
}

export const server = () =>
  sequential({
    *main(node) {
      for (;;) {
        yield* node.sleep(500);
        for (const [, row] of yield* node.call<[string, Row][]>("db", { kind: "scan", prefix: "" }))
          yield* advance(node, row);
      }
    },
    requests: {
      *place({ order, amount }: Row, node) {
        const row = { order, amount, step: "reserve", decision: null, payment: null };
        yield* node.call("db", { kind: "commit", expect: { [order]: null }, set: { [order]: row } });
        return "accepted";
      },
      *cancel({ order }: Row, node) {
        return (yield* update(node, order, (row) => ({ ...row, decision: row.decision ?? "cancelled" }))).decision;
      },
      *webhook({ order, status }: { order: string; status: string }, node) {
        if (status === "paid" || status === "refused")
          yield* update(node, order, (row) => ({ ...row, payment: status }));
      },
    },
  });
