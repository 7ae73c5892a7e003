/** The labs of chapters 26 and 27: what a failure is told, even for nonsense. `npm run mutants` judges their wrong answers. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { grading, root } from "../answers/both-ways";

const [checkout, shards] = ["26-a-checkout/checkout", "27-shards-that-move/shards"];

async function failureOf(id: string, source: string, only?: string) {
  const { checks } = await grading.checkFile({
    root,
    id,
    source,
    isQuick: true,
    types: false,
    drawings: "none",
    ...(only && { only }),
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

function failureOfMutant(id: string, name: string) {
  const { source, caughtBy } = readMutant(root, id, name);
  return failureOf(id, source, caughtBy);
}

test.each([
  ["refund-not-retried", /^refunds .* → unknown$/, /last answer to `refund` was "unknown"/],
  ["undo-overtakes", /^releases .* → not found$/, /found nothing to undo/],
  ["last-webhook-wins", /^stores payment.*: pending, overwriting paid$/, /keeps looking up payment/],
])("the quick check of the checkout %s opens on the call that does the harm", async (name, call, hint) => {
  const failure = (await failureOfMutant(checkout, name))!;
  const { frames, opening } = failure.evidence!.storyboard!;
  const { title, actions } = frames.find(({ step }) => step === opening)!;
  expect(actions.map(({ text }) => text).join()).toMatch(call);
  expect(title).toContain("asked earlier to");
  expect(failure.hint).toMatch(hint);
});

test("the shards' first stage reports a move, a swap and a return separately", async () => {
  const solution = readFileSync(grading.exerciseFiles(root, shards).solution, "utf8");
  const neverTakesBack = solution.replace("if (number <=", "if (first[shard] === node.self || number <=");
  const { note, evidence } = (await failureOf(shards, neverTakesBack))!;
  expect(note).toBe("✓ one shard moves · ✓ two groups swap shards · ✗ a shard moves and returns");
  expect(evidence!.situation).toBe("a shard moves and returns");
});

test("a right answer to a challenge gets no remark for the lab's author", async () => {
  const id = "25-four-challenges/counter";
  const path = grading.exerciseFiles(root, id).solution;
  const result = await grading.checkFile({ root, id, path, isQuick: true, types: false, drawings: "none" });
  expect(result.passed).toBe(true);
  expect(result.checks.map(({ note }) => note).join()).not.toContain("the lab's author");
});
