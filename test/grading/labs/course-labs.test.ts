/** The labs of chapters 26 and 27: nonsense gets a verdict. `npm run mutants` judges their wrong answers. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";

const [checkout, shards] = ["26-a-checkout/checkout", "27-shards-that-move/shards"];

async function failureOf(id: string, source: string) {
  const { checks } = await grading.checkFile({
    root,
    id,
    source,
    isQuick: true,
    types: false,
    drawings: "none",
  });
  return checks.find(({ evidence }) => evidence !== undefined);
}

const accept = 'return "accepted";';

test.each([
  [checkout, "key: order, order", "key: 7, order", /key is 7, but must be a string/],
  [checkout, "key: order, order", 'key: order, order: "mine"', /order is "mine", but must be the id/],
  [checkout, '"stock", { kind: "reserve", key:', '"pay", { kind: "reserve", key:', /must be "charge" or "refund"/],
  [checkout, '"stock", { kind: "reserve", key:', '"db", { kind: "put", key:', /get.*scan.*commit/],
  [checkout, accept, "return true;", /the result is true, but must be "accepted"/],
  [checkout, accept, "for (;;);", /was stopped after/],
  [
    checkout,
    accept,
    'for (;;) yield* node.all(Array.from({ length: 40 }, () => node.call("db", { kind: "get", key: order })));',
    /more than 1000/,
  ],
  [shards, "return { ok: true };", 'return "done";', /must have a field ok/],
])("nonsense in %s: %s becomes %s", async (id, old, changed, sentence) => {
  const stub = readFileSync(grading.exerciseFiles(root, id).stub, "utf8");
  expect((await failureOf(id, stub.replace(old, changed)))?.message).toMatch(sentence);
});
