/** The editor knows the checkout's services if a worker's `node` is a `CheckoutNode`. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";

const faultsOf = async (body: string): Promise<string> => {
  const source = `import { sequential } from "distlab";
    import type { CheckoutNode, SequentialNode } from "distlab";
    interface Row { status: string }
    const untyped = (node: SequentialNode) => node.call<string>("pay", { kind: "anything" });
    export const server = ({ servers }: { servers: string[] }) => sequential({
      requests: { *place({ order, row }: { order: string; row: Row }, node: CheckoutNode) {
        const key = order;
        ${body}
      } },
    });`;
  const faults = await grading.diagnose(root, join(root, "exercises/26-a-checkout/checkout.ts"), source);
  return faults.map(({ message }) => message).join("\n");
};

test("right calls compile, also with a named result, to a worker, and in untyped code", async () => {
  const body = `const paid = yield* node.call("pay", { kind: "charge", key, order, amount: 1 });
    yield* node.call("mail", { kind: "notify", order, outcome: paid === "paid" ? "shipped" : "failed" });
    const rows = yield* node.call<[string, { n: number }][]>("db", { kind: "scan", prefix: "" });
    yield* node.within(5, node.call(servers[0]!, { kind: "hello", n: rows[0]![1].n }));
    yield* untyped(node);`;
  expect(await faultsOf(body)).toBe("");
});

test.each([
  ['yield* node.call("stock", { kind: "reserv", key, order });', /"reserv"/],
  ['yield* node.call("pay", { kind: "charge", key, order });', /amount/],
  ['if ((yield* node.call("pay", { kind: "refund", key })) === "declined") return;', /no overlap/],
  ['yield* node.call("db", { kind: "commit", set: { [key]: row } });', /instead of "interface Row"/],
  ['yield* node.call<boolean>("db", { kind: "commit", set: { [key]: row } });', /instead of "interface Row"/],
])("%s is underlined", async (body, message) => {
  expect(await faultsOf(body)).toMatch(message);
});
