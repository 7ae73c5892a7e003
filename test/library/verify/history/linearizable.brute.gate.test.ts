/** Linearizability against a check too simple to be wrong: every order of small random histories. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { checkLinearizable, searchParts } from "../../../../lib/verify/history/linearizable";
import type { HistoryModel } from "../../../../lib/verify/history/model";
import { partsOf as partsOfModel } from "../../../../lib/verify/history/parts";
import { lazy } from "../../../support/lazy";
import { bruteForce, explains, realTime } from "./brute-force";
import type { Precedes } from "./brute-force";
import { drawnHistory, numericSubjects, partsOf, subjectOf } from "./histories";

type Check = (history: readonly Operation[], model: HistoryModel) => string;

interface Comparison {
  readonly disagreement: string | undefined;
  readonly held: number;
  readonly violated: number;
}

/** Histories of all models, each with the verdict that trying out every order gives. */
const drawn = lazy(async () =>
  [
    ...(await fc.sample(drawnHistory(), { seed: 4, numRuns: 10_000 })),
    ...(await fc.sample(drawnHistory(numericSubjects), { seed: 4, numRuns: 1_000 })),
  ].map(({ of, history }) => {
    const { model, definition } = subjectOf(of);
    const possible = partsOf(history, definition).every((part) => bruteForce(part, definition) !== undefined);
    return { of, model, history, expected: possible ? "linearizable" : "violation" };
  }),
);

/** Compares a checker with trying out every order. */
async function compare(check: Check): Promise<Comparison> {
  let held = 0;
  let violated = 0;
  for (const { of, model, history, expected } of await drawn()) {
    if (expected === "linearizable") held++;
    else violated++;
    const found = check(history, model);
    if (found === expected) continue;
    return { disagreement: `${of}: ${found}, not ${expected}: ${JSON.stringify(history)}`, held, violated };
  }
  return { disagreement: undefined, held, violated };
}

const itself: Check = (history, model) => checkLinearizable(history, model).verdict;

test("a few short histories of every model get the verdict that trying out every order gives", async () => {
  for (const { of, history } of await fc.sample(drawnHistory(undefined, 6), { seed: 5, numRuns: 1_500 })) {
    const { model, definition } = subjectOf(of);
    const isPossible = partsOf(history, definition).every((part) => bruteForce(part, definition) !== undefined);
    expect(itself(history, model), JSON.stringify({ of, history })).toBe(isPossible ? "linearizable" : "violation");
  }
});

test("trying out every order gives the same verdict on 11,000 random histories", async () => {
  const { disagreement, held, violated } = await compare(itself);
  expect(disagreement).toBeUndefined();
  expect(held).toBeGreaterThan(2_000);
  expect(violated).toBeGreaterThan(2_000);
});

/** The search by itself: a history with a mistake in it would be refused before. */
const unasked: Check = (history, model) => {
  const parts = partsOfModel(history, [...history.keys()], model);
  const { stuck, orders } = searchParts(parts, 2_000_000, Infinity);
  return stuck ? "violation" : orders.size === parts.length ? "linearizable" : "unknown";
};

test("so does the search by itself", async () => {
  expect((await compare(unasked)).disagreement).toBeUndefined();
});

/** Checkers with a mistake each, as changes to the history that they look at. */
const twins: Readonly<Record<string, (operation: Operation) => Operation>> = {
  "ignores real time": ({ returned, ...others }) => ({
    ...others,
    invoked: 0,
    ...(returned === undefined ? {} : { returned: 99 }),
  }),
  "forgets who was first at one moment": (operation) => ({ ...operation, client: `${JSON.stringify(operation)}` }),
  "takes what never returned to have taken effect": (operation) => ({ returned: 99, ...operation }),
  "takes what never returned to have ended at once": (operation) => ({ returned: operation.invoked, ...operation }),
  "does not look at results": ({ client, operation, invoked, returned }) =>
    returned === undefined ? { client, operation, invoked } : { client, operation, invoked, returned },
  "lets everything take effect later than it returned": ({ returned, ...others }) =>
    returned === undefined ? others : { ...others, returned: returned + 1 },
  "lets everything take effect before it was called": ({ invoked, ...others }) => ({ ...others, invoked: invoked - 1 }),
};

test.each(Object.entries(twins))("a checker that %s is caught by this comparison", async (_name, mistake) => {
  const { disagreement } = await compare((history, model) => unasked(history.map(mistake), model));
  expect(disagreement).toBeDefined();
});

test("a checker that leaves out what never returned is caught by this comparison", async () => {
  const returned = (history: readonly Operation[]) => history.filter((each) => each.returned !== undefined);
  expect((await compare((history, model) => itself(returned(history), model))).disagreement).toBeDefined();
});

test("a checker that takes a write for a read is caught by this comparison", async () => {
  const mistaken: Check = (history, model) => unasked(history, { ...model, readOnly: () => true });
  expect((await compare(mistaken)).disagreement).toBeDefined();
});

test("a checker that takes everything for a write is caught by this comparison", async () => {
  const mistaken: Check = (history, model) => unasked(history, { ...model, overwrites: () => true });
  expect((await compare(mistaken)).disagreement).toBeDefined();
});

test.each([{}, { configurationsMax: 1000 }])(
  "the order that it gives explains the history, with %j",
  async (options) => {
    let explained = 0;
    for (const { of, history } of await fc.sample(drawnHistory(), { seed: 5, numRuns: 4_000 })) {
      const { definition, model } = subjectOf(of);
      const { linearization } = checkLinearizable(history, model, options);
      if (linearization === undefined) continue;
      // What one client did at one moment is only compared within a part.
      const precedes = model.partition ? earlier : realTime;
      expect(explains(history, definition, linearization, precedes), JSON.stringify({ of, history })).toBe(true);
      explained++;
    }
    expect(explained).toBeGreaterThan(1_000);
  },
);

const earlier: Precedes = (history, before, after) => (history[before]!.returned ?? Infinity) < history[after]!.invoked;
