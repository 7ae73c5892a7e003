/** `checkCausal` on long histories, and compared with its definition. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Data, Operation } from "../../../../lib/base/protocol";
import { checkCausal } from "../../../../lib/verify/history/causal";
import type { CausalVariant } from "../../../../lib/verify/history/causal-order";
import { realTime } from "./brute-force";
import { historyOf, read, write } from "./histories";
import { backAndForth, held, variants } from "./causal-setup";

describe("histories of the literature", () => {
  test("hundreds of operations are judged, and the wrong ones found among them", () => {
    const history = Array.from({ length: 150 }, (_, at): readonly Operation[] => {
      const [one, other] = [`C${at % 4}`, `C${(at + 1) % 4}`];
      return historyOf(
        [one, write(at, `k${at % 3}`), null, 10 * at, 10 * at + 1],
        [other, read(`k${at % 3}`), at, 10 * at + 2, 10 * at + 3],
      );
    }).flat();
    expect(held(history)).toEqual(variants);
    const stale = historyOf(["C1", read("k0"), 3, 9_000, 9_001]);
    const found = checkCausal([...history, ...stale]);
    expect(found.verdict).toBe("violation");
    expect(found.wrong!.length).toBeLessThanOrEqual(6);
    expect(found.wrong).toContain(300);
  });
});

describe("compared with the definition (POPL 2017, section 3)", async () => {
  const drawn = await fc.sample(smallHistory(), { seed: 21, numRuns: 600 });

  test.each(variants)("%s: every causal order is tried, and the verdict is the same", (variant) => {
    const counted = { held: 0, violated: 0 };
    for (const history of drawn) {
      const expected = byDefinition(history, variant);
      const { verdict } = checkCausal(history, { variant });
      expect(verdict, JSON.stringify(history)).toBe(expected ? "causally consistent" : "violation");
      counted[expected ? "held" : "violated"]++;
    }
    expect(Math.min(counted.held, counted.violated)).toBeGreaterThan(100);
  });

  test("the definitions differ, as the checks do", () => {
    expect(variants.filter((variant) => byDefinition(backAndForth, variant))).toEqual(["weak"]);
  });
});

/** Up to five reads and writes of one or two keys by up to three clients; some writes never return. */
function smallHistory(): fc.Arbitrary<readonly Operation[]> {
  const step = fc.record({
    client: fc.constantFrom("A", "B", "C"),
    key: fc.constantFrom("x", "x", "y"),
    isWrite: fc.boolean(),
    value: fc.constantFrom(1, 2),
    sees: fc.constantFrom<Data>(1, 2, 1, 2, null),
    open: fc.nat(5),
  });
  return fc.array(step, { minLength: 3, maxLength: 5 }).map((steps) =>
    steps.map(({ client, key, isWrite, value, sees, open }, at): Operation => {
      if (!isWrite) return { client, operation: read(key), result: sees, invoked: at, returned: at + 0.5 };
      const operation = write(value, key);
      return open === 0
        ? { client, operation, invoked: at }
        : { client, operation, result: null, invoked: at, returned: at + 0.5 };
    }),
  );
}

type Order = (first: number, second: number) => boolean;

/** Some choice of the writes that never returned, and some causal order of all, explains what every read returned. */
function byDefinition(history: readonly Operation[], variant: CausalVariant): boolean {
  const open = history.filter(({ returned }) => returned === undefined);
  return subsets(open).some((happened) => {
    const operations = history.filter((each) => each.returned !== undefined || happened.includes(each));
    const session: Order = (first, second) =>
      operations[first]!.client === operations[second]!.client && realTime(operations, first, second);
    return ordersOf(operations.length).some((causal) => {
      const all = [...operations.keys()];
      if (all.some((one) => all.some((other) => session(one, other) && !causal(one, other)))) return false;
      return fits(operations, causal, session, variant);
    });
  });
}

function fits(operations: readonly Operation[], causal: Order, session: Order, variant: CausalVariant): boolean {
  const all = [...operations.keys()];
  const past = (last: number): readonly number[] => all.filter((each) => each === last || causal(each, last));
  const checked = (last: number): readonly number[] =>
    variant === "memory" ? all.filter((each) => each === last || session(each, last)) : [last];
  if (variant !== "convergent") {
    return all.every((last) => linear(past(last), causal).some((line) => isRight(operations, line, checked(last))));
  }
  return linear(all, causal).some((line) =>
    all.every((last) =>
      isRight(
        operations,
        line.filter((each) => past(last).includes(each)),
        [last],
      ),
    ),
  );
}

/** Whether the reads among `checked` return what was written last before them. */
function isRight(operations: readonly Operation[], line: readonly number[], checked: readonly number[]): boolean {
  const values = new Map<Data, Data>();
  for (const each of line) {
    const { operation, result } = operations[each]!;
    const { kind, key, value } = operation as { kind: string; key: Data; value: Data };
    if (kind === "write") values.set(key, value);
    else if (checked.includes(each) && (values.get(key) ?? null) !== result) return false;
  }
  return true;
}

/** All orders one after the other that keep `order`. */
function linear(members: readonly number[], order: Order): readonly (readonly number[])[] {
  if (members.length === 0) return [[]];
  return members
    .filter((each) => !members.some((other) => order(other, each)))
    .flatMap((each) =>
      linear(
        members.filter((other) => other !== each),
        order,
      ).map((line) => [each, ...line]),
    );
}

function subsets<Item>(items: readonly Item[]): readonly (readonly Item[])[] {
  return items.reduce<readonly (readonly Item[])[]>(
    (found, item) => [...found, ...found.map((each) => [...each, item])],
    [[]],
  );
}

const remembered = new Map<number, readonly Order[]>();

/** All strict partial orders of so many things: 1, 3, 19, 219, 4231 for one to five. */
function ordersOf(size: number): readonly Order[] {
  const known = remembered.get(size);
  if (known) return known;
  const found = new Set<string>();
  const grow = (pairs: readonly string[]): void => {
    const key = pairs.toSorted().join(" ");
    if (found.has(key)) return;
    found.add(key);
    for (let from = 0; from < size; from++) {
      for (let to = 0; to < size; to++) {
        if (from === to || pairs.includes(`${from}${to}`) || pairs.includes(`${to}${from}`)) continue;
        const closed = closure([...pairs, `${from}${to}`], size);
        if (closed) grow(closed);
      }
    }
  };
  grow([]);
  const orders = [...found].map((key): Order => {
    const pairs = new Set(key.split(" "));
    return (first, second) => pairs.has(`${first}${second}`);
  });
  remembered.set(size, orders);
  return orders;
}

function closure(pairs: readonly string[], size: number): readonly string[] | undefined {
  const all = new Set(pairs);
  for (let via = 0; via < size; via++) {
    for (let from = 0; from < size; from++) {
      for (let to = 0; to < size; to++) if (all.has(`${from}${via}`) && all.has(`${via}${to}`)) all.add(`${from}${to}`);
    }
  }
  return [...all].some((pair) => pair[0] === pair[1]) ? undefined : [...all];
}

test("there are as many partial orders as there should be", () => {
  expect([1, 2, 3, 4, 5].map((size) => ordersOf(size).length)).toEqual([1, 3, 19, 219, 4231]);
});

test("the wrong part is wrong by itself, and needs each of its operations", async () => {
  let found = 0;
  for (const history of await fc.sample(smallHistory(), { seed: 22, numRuns: 400 })) {
    for (const variant of variants) {
      const { wrong, origins = [] } = checkCausal(history, { variant });
      if (wrong === undefined) continue;
      found++;
      const part = wrong.map((index) => history[index]!);
      expect(byDefinition(part, variant), JSON.stringify({ history, wrong })).toBe(false);
      for (const [place, index] of wrong.entries()) {
        if (origins.includes(index)) continue;
        // Left out where it is a read; made by a client of its own where it is a write that others read.
        const alone = part.with(place, { ...part[place]!, client: "alone" });
        const isRead = (part[place]!.operation as { kind: string }).kind === "read";
        const others = withSources(isRead ? alone.toSpliced(place, 1) : alone, history, wrong);
        expect(byDefinition(others, variant), JSON.stringify({ history, wrong, index })).toBe(true);
      }
    }
  }
  expect(found).toBeGreaterThan(200);
});

/** With all other writes, each by a client of its own: a read may have read from any of them. */
function withSources(
  part: readonly Operation[],
  history: readonly Operation[],
  wrong: readonly number[],
): readonly Operation[] {
  const others = history.flatMap((each, index) => {
    const isWrite = (each.operation as { kind: string }).kind === "write";
    return isWrite && !wrong.includes(index) ? [{ ...each, client: `alone ${index}` }] : [];
  });
  return [...part, ...others];
}
