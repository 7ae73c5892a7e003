/** The order of the consistency models, as chapter 10 draws it: each allows every history that a stronger one allows. */
import * as fc from "fast-check";
import { beforeAll, expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { createRandom } from "../../../../lib/sim/random";
import { checkCausal } from "../../../../lib/verify/history/causal";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import { models } from "../../../../lib/verify/history/models";
import { checkSequential } from "../../../../lib/verify/history/sequential";
import { checkSession, sessionGuarantees } from "../../../../lib/verify/history/session";
import { drawnHistory, historyOf, read, subjects, write } from "./histories";

type History = readonly Operation[];
type Check = (history: History) => { readonly verdict: string; readonly checked: string };

const checks: { readonly [model: string]: Check } = {
  linearizable: (history) => checkLinearizable(history),
  sequential: (history) => checkSequential(history),
  "causal memory": (history) => checkCausal(history),
  "causally convergent": (history) => checkCausal(history, { variant: "convergent" }),
  "weakly causal": (history) => checkCausal(history, { variant: "weak" }),
  ...Object.fromEntries(
    sessionGuarantees.map((name): [string, Check] => [
      name,
      (history) => checkSession(history, name, { writeOrder: "any" }),
    ]),
  ),
  "read your writes in real time": (history) => checkSession(history, "read your writes"),
};

const modelsAllowing = (history: History): readonly string[] =>
  Object.keys(checks).filter((model) => {
    const { verdict, checked } = checks[model]!(history);
    return verdict === checked;
  });

/** Four to eight operations that overlap, of which one in eight gets no answer. Reads return nothing or an earlier write. */
function historyWithNewValues(seed: number): History {
  const random = createRandom(seed, "history");
  const written: Record<string, (number | null)[]> = { x: [null], y: [null] };
  const freeAt: Record<string, number> = { A: 0, B: 0, C: 0 };
  return Array.from({ length: 4 + random.index(5) }, (_, index): Operation => {
    const [client, key, isWrite] = [random.pick(["A", "B", "C"]), random.pick(["x", "x", "y"]), random.chance(0.45)];
    const invoked = Math.max(freeAt[client]!, 2 * index);
    const returned = (freeAt[client] = invoked + random.index(5));
    const result = isWrite ? null : random.pick(written[key]!.slice(-3));
    if (isWrite) written[key]!.push(index);
    const operation = isWrite ? write(index, key) : read(key);
    return random.chance(1 / 8) ? { client, operation, invoked } : { client, operation, result, invoked, returned };
  });
}

let judged: readonly { readonly history: History; readonly allowing: readonly string[] }[];
beforeAll(async () => {
  const ofKeys = subjects.filter(({ name }) => ["register", "key-value"].includes(name));
  const withRepeatedValues = (await fc.sample(drawnHistory(ofKeys), { seed: 41, numRuns: 500 })).map(
    ({ history }) => history,
  );
  const histories = [...withRepeatedValues, ...Array.from({ length: 1_000 }, (_, seed) => historyWithNewValues(seed))];
  judged = histories.map((history) => ({ history, allowing: modelsAllowing(history) }));
});

const counterexamples = (stronger: string, weaker: string): readonly History[] =>
  judged.flatMap(({ history, allowing }) =>
    allowing.includes(stronger) && !allowing.includes(weaker) ? [history] : [],
  );

test.each([
  ["linearizable", "sequential"],
  ["sequential", "causal memory"],
  ["sequential", "causally convergent"],
  ["causal memory", "weakly causal"],
  ["causally convergent", "weakly causal"],
  ...sessionGuarantees.map((name) => ["causal memory", name]),
])("%s implies %s", (stronger, weaker) => {
  expect(counterexamples(stronger, weaker).slice(0, 1)).toEqual([]);
  expect(judged.filter(({ allowing }) => allowing.includes(stronger)).length).toBeGreaterThan(500);
  expect(judged.some(({ allowing }) => !allowing.includes(weaker))).toBe(true);
});

test("the same histories refute the implications that do not hold", () => {
  expect(counterexamples("sequential", "linearizable")).not.toEqual([]);
  expect(counterexamples("causal memory", "sequential")).not.toEqual([]);
  for (const name of sessionGuarantees) expect(counterexamples(name, "causal memory"), name).not.toEqual([]);
  expect(counterexamples("sequential", "read your writes in real time")).not.toEqual([]);
});

test("in any order of writes, the operations that a violation names are a violation by themselves", () => {
  for (const { history, allowing } of judged) {
    for (const name of sessionGuarantees.filter((one) => !allowing.includes(one))) {
      const { wrong } = checkSession(history, name, { writeOrder: "any" });
      if (wrong) expect(checks[name]!(wrong.map((index) => history[index]!)).verdict).toBe("violation");
    }
  }
});

test("two keys that are each sequentially consistent need not be so together", () => {
  const ofKey = (key: string, other: string, client: string): History =>
    historyOf([client, write(1, key), null, 0, 1], [other, read(key), null, 2, 3]);
  const [x, y] = [ofKey("x", "B", "A"), ofKey("y", "A", "B")];
  expect([x, y, [...x, ...y]].map((history) => modelsAllowing(history).slice(0, 1))).toEqual([
    ["sequential"],
    ["sequential"],
    ["causal memory"],
  ]);
});

test("linearizable keys let a reader see a transfer's money in neither account", () => {
  const history = historyOf(
    ["Transfer", write(70, "Bob"), null, 0, 1],
    ["Report", read("Bob"), 70, 2, 3],
    ["Report", read("Ann"), 100, 4, 5],
    ["Transfer", write(130, "Ann"), null, 6, 7],
  );
  expect(checkLinearizable(history, models.keyValue({ initial: 100 })).verdict).toBe("linearizable");
  const asOneTransfer = historyOf(["Transfer", { kind: "transfer", from: "Bob", to: "Ann", amount: 30 }, true, 0, 7]);
  const report = historyOf(
    ["Report", { kind: "get", key: "Bob" }, 70, 2, 3],
    ["Report", { kind: "get", key: "Ann" }, 100, 4, 5],
  );
  expect(checkSequential([...asOneTransfer, ...report], models.bank()).verdict).toBe("violation");
});

/** Operations such as "Ann writes x 1", each of which ends before the next begins. */
const inTurn = (...texts: string[]): History =>
  historyOf(
    ...texts.map((text, index) => {
      const [client, verb, key, value] = text.split(" ") as [string, string, string, string];
      const [operation, result] = verb === "writes" ? [write(value, key), null] : [read(key), value ?? null];
      return [client, operation, result, 2 * index, 2 * index + 1] as const;
    }),
  );

test("a client that has seen nothing of a write may still not be allowed to miss it, by sequential consistency", () => {
  const history = inTurn("Ann writes x 1", "Ann reads y", "Ben writes y 1", "Ben reads x");
  expect(checkSequential(history, models.keyValue()).verdict).toBe("violation");
});

test("the four session guarantees give weak causal consistency, and the default checker asks for more", () => {
  const ann = ["Ann writes z 1", "Ann writes x 1", "Ann writes y 1"];
  const history = inTurn(...ann, "Ben writes x 2", "Ben reads z", "Ben reads y 1", "Ben reads x 2");
  for (const name of sessionGuarantees) expect(checkSession(history, name, { writeOrder: "any" }).verdict).toBe(name);
  expect(checkCausal(history, { variant: "weak" }).verdict).not.toBe("violation");
  expect(checkCausal(history).verdict).toBe("violation");
});
