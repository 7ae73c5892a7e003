/** What is shown of a wrong history does not depend on how fast the machine is that looks for it. */
import { afterEach, describe, expect, test, vi } from "vitest";
import type { Data, Operation } from "../../../../lib/base/protocol";
import { createRandom } from "../../../../lib/sim/random";
import { checkCausal } from "../../../../lib/verify/history/causal";
import { Steps } from "../../../../lib/verify/history/effort";
import { minimiseFailing } from "../../../../lib/verify/delta-debugging";
import { checkLinearizable } from "../../../../lib/verify/history/linearizable";
import type { DeterministicModel } from "../../../../lib/verify/history/model";
import { models } from "../../../../lib/verify/history/models";
import { checkSequential } from "../../../../lib/verify/history/sequential";
import { historyOf, read, write } from "./histories";

afterEach(() => vi.restoreAllMocks());

/** 40 clients' writes and reads of five keys, and in their midst one client that sees `x` go back. */
const registers = ((): readonly Operation[] => {
  const noise = Array.from({ length: 40 }, (_, at): readonly Operation[] => {
    const [key, client] = [`k${at % 5}`, `N${at}`];
    return historyOf(
      [client, write(at, key), null, 10 * at, 10 * at + 2],
      [client, read(key), at, 10 * at + 3, 10 * at + 5],
    );
  });
  const wrong = historyOf(
    ["A", write(1, "x"), null, 100, 105],
    ["A", write(2, "x"), null, 110, 115],
    ["B", read("x"), 2, 120, 125],
    ["B", read("x"), 1, 130, 135],
  );
  return [...noise.flat(), ...wrong].toSorted((a, b) => a.invoked - b.invoked);
})();

/** A queue in which two that were put in one after the other come out the wrong way round, among many that do not. */
const queue = ((): readonly Operation[] => {
  const put = (value: Data): Data => ({ kind: "enqueue", value });
  const take: Data = { kind: "dequeue" };
  const noise = Array.from({ length: 6 }, (_, at): readonly Operation[] =>
    historyOf([`N${at}`, put(at), "ok", 10 * at, 10 * at + 9], [`M${at}`, take, at, 10 * at + 3, 10 * at + 12]),
  );
  const wrong = historyOf(
    ["A", put("p"), "ok", 200, 201],
    ["A", put("q"), "ok", 202, 203],
    ["B", take, "q", 204, 205],
    ["B", take, "p", 206, 207],
  );
  return [...noise.flat(), ...wrong].toSorted((a, b) => a.invoked - b.invoked);
})();

const patient = { timeLimitMs: Infinity };

describe.each([
  ["linearizable", () => checkLinearizable(registers, models.keyValue(), patient)],
  ["linearizable, of a queue", () => checkLinearizable(queue, models.queue(), patient)],
  ["sequentially consistent", () => checkSequential(registers, models.keyValue(), patient)],
  ["sequentially consistent, of a queue", () => checkSequential(queue, models.queue(), patient)],
  ["causally consistent", () => checkCausal(registers, patient)],
])("%s", (_name, check) => {
  test("an hour between any two looks at the clock changes nothing", () => {
    const { verdict, why, wrong, origins } = check();
    expect(verdict).toBe("violation");
    let nowMs = 0;
    vi.spyOn(process, "uptime").mockImplementation(() => (nowMs += 3_600_000) / 1000);
    expect(check()).toMatchObject({ verdict, why, wrong, origins });
    expect(nowMs).toBeGreaterThan(0);
  });
});

test("how often a model is asked to explain a short history is bounded by the time limit", () => {
  // Ten clients move money between four accounts, as often as they can: the states are many, and asking takes time.
  const random = createRandom(1, "transfers");
  const free = Array.from({ length: 10 }, () => 0);
  const calls = Array.from({ length: 37 }, () => {
    const client = free.indexOf(Math.min(...free));
    const invoked = free[client]! + 2 * random.next();
    const returned = (free[client] = invoked + 5 + 10 * random.next());
    const [from, to] = random.shuffled(["A", "B", "C", "D"]) as [string, string];
    const operation: Data =
      random.next() < 0.4 ? { kind: "get", key: from } : { kind: "transfer", from, to, amount: 1 + random.index(60) };
    return { client: `${client}`, operation, invoked, returned, effectAt: random.between(invoked, returned) };
  }).toSorted((a, b) => a.effectAt - b.effectAt);
  const bank = models.bank() as DeterministicModel;
  let state = bank.initial;
  const history = calls.map(({ client, operation, invoked, returned }): Operation => {
    const outcome = bank.apply(state, operation, client);
    state = outcome.state;
    return { client, operation, result: outcome.result!, invoked, returned };
  });
  const last = history.findLastIndex(({ operation }) => (operation as { kind: string }).kind === "get");
  const wrong = history.with(last, { ...history[last]!, result: Number(history[last]!.result) + 1 });

  vi.spyOn(process, "uptime").mockReturnValue(0);
  const askedWithin = (timeLimitMs: number): number => {
    let asked = 0;
    const apply: typeof bank.apply = (...given) => (asked++, bank.apply(...given));
    expect(checkLinearizable(wrong, { ...bank, apply }, { timeLimitMs }).verdict).toBe("violation");
    return asked;
  };
  expect(askedWithin(1000)).toBeLessThan(200_000);
});

test("steps of a part are spent of the whole too, and it ends with the whole", () => {
  const whole = new Steps(10);
  const [first, second] = [new Steps(4, whole), new Steps(100, whole)];
  first.spend(4);
  expect([first.isSpent, second.isSpent, whole.isSpent]).toEqual([true, false, false]);
  second.spend(6);
  expect([second.isSpent, whole.isSpent]).toEqual([true, true]);
});

test("with no step left nothing more is left out", () => {
  const items = [1, 2, 3, 4];
  const fails = (kept: readonly number[]): boolean => kept.includes(3);
  expect(minimiseFailing(items, fails, new Steps(1))).toEqual([3]);
  expect(minimiseFailing(items, fails, new Steps(0))).toEqual(items);
});
