/** The four session guarantees, each with a history that breaks it. */
import { describe, expect, test } from "vitest";
import type { Operation } from "../../../../lib/base/protocol";
import { checkConvergence } from "../../../../lib/verify/history/convergence";
import { checkSession, sessionGuarantees } from "../../../../lib/verify/history/session";
import type { SessionGuarantee, SessionOptions } from "../../../../lib/verify/history/session";
import { historyOf, read, write } from "./histories";

const anyOrder: SessionOptions = { writeOrder: "any" };
const broken = (history: readonly Operation[], options?: SessionOptions): readonly SessionGuarantee[] =>
  sessionGuarantees.filter((guarantee) => checkSession(history, guarantee, options).verdict === "violation");

describe("one history for each guarantee, which breaks this one only", () => {
  test("read your writes: a client's own write has not reached the replica that it reads from", () => {
    const history = historyOf(
      ["B", write(0), null, 0, 2],
      ["A", write(1), null, 3, 5],
      ["A", read(), 0, 6, 7],
      ["A", read(), 1, 8, 9],
    );
    expect(broken(history)).toEqual(["read your writes"]);
    const found = checkSession(history, "read your writes");
    expect(found).toMatchObject({ wrong: [0, 1, 2], origins: [0] });
    expect(String(found)).toBe(
      [
        "read your writes violated: A read 0 at 7 ms, an older value, although it wrote 1 at 5 ms",
        "  B wrote 0 (0 – 2)",
        "  A wrote 1 (3 – 5)",
        "  A read 0 (6 – 7)",
        'Note: this is a violation only if writes are ordered by real time. With writeOrder: "any", there is none.',
      ].join("\n"),
    );
  });

  test("monotonic reads: the second replica lags behind the first", () => {
    const history = historyOf(["A", write(1), null, 0, 5], ["B", read(), 1, 6, 7], ["B", read(), null, 8, 9]);
    expect(broken(history)).toEqual(["monotonic reads"]);
    expect(checkSession(history, "monotonic reads")).toMatchObject({
      wrong: [0, 1, 2],
      why: "B read nothing at 9 ms, an older value, although it read 1 at 7 ms",
    });
  });

  test("monotonic writes: a replica has the second write and not the first", () => {
    const history = historyOf(
      ["A", write(1, "x"), null, 0, 1],
      ["A", write(2, "y"), null, 2, 3],
      ["B", read("y"), 2, 4, 5],
      ["B", read("x"), null, 6, 7],
    );
    expect(broken(history)).toEqual(["monotonic writes"]);
    expect(checkSession(history, "monotonic writes").why).toBe(
      "B read nothing from x at 7 ms, an older value, although it read 2 from y at 5 ms, " +
        "and A wrote 1 to x before it wrote 2 to y",
    );
  });

  test("writes follow reads: the answer is there, the question is not", () => {
    const history = historyOf(
      ["A", write("why?", "question"), null, 0, 1],
      ["B", read("question"), "why?", 2, 3],
      ["B", write("because", "answer"), null, 4, 5],
      ["C", read("answer"), "because", 6, 7],
      ["C", read("question"), null, 8, 9],
    );
    expect(broken(history)).toEqual(["writes follow reads"]);
    expect(checkSession(history, "writes follow reads")).toMatchObject({
      wrong: [0, 1, 2, 3, 4],
      why:
        "C read nothing from question at 9 ms, an older value, although it read because from answer at 7 ms, " +
        'and B read "why?" from question before it wrote because to answer',
    });
  });
});

describe("the benefit of the doubt", () => {
  test("of two writes at the same time, neither is older", () => {
    const history = historyOf(
      ["A", write(1), null, 0, 5],
      ["B", write(2), null, 3, 8],
      ["C", read(), 1, 9, 10],
      ["C", read(), 2, 11, 12],
      ["C", read(), 1, 13, 14],
    );
    expect(broken(history)).toEqual([]);
  });

  test("a value written twice may have come from the newer write", () => {
    const history = historyOf(
      ["A", write(1), null, 0, 1],
      ["A", write(2), null, 2, 3],
      ["B", read(), 2, 4, 5],
      ["B", read(), 1, 6, 7],
    );
    expect(broken(history)).toEqual(["monotonic reads"]);
    expect(broken([...history, ...historyOf(["D", write(1), null, 4, 9])])).toEqual([]);
  });

  test("a client's own write that never returned need not be seen", () => {
    expect(broken(historyOf(["A", write(1), null, 0], ["A", read(), null, 5, 6]))).toEqual([]);
  });
});

describe.each(["real time", "any"] as const)("repeated values, with writes in %s order", (writeOrder) => {
  /** A writes these values one after the other, and then B reads. */
  const flag = (written: readonly number[], seen: readonly number[]) => [
    ...written.flatMap((value, at) => historyOf(["A", write(value), null, 2 * at, 2 * at + 1])),
    ...seen.flatMap((value, at) => historyOf(["B", read(), value, 1000 + 2 * at, 1001 + 2 * at])),
  ];
  const toggles = (length: number) => Array.from({ length }, (_, at) => at % 2);

  test("a client's later delete does not excuse that it missed its own write", () => {
    const history = historyOf(
      ["A", write(1), null, 0, 1],
      ["A", read(), null, 2, 3],
      ["A", { kind: "delete" }, null, 4, 5],
    );
    expect(checkSession(history, "read your writes", { writeOrder }).wrong).toEqual([0, 1]);
  });

  test("one read cannot have seen both the older and the newer write of its value", () => {
    expect(checkSession(flag([1, 2, 1], [2, 1, 2]), "monotonic reads", { writeOrder }).why).toContain(
      "one of these reads is out of order, whichever writes they saw",
    );
  });

  test("a reader may see a flag change as often as it did, and no more often", () => {
    expect(broken(flag(toggles(16), toggles(16)), { writeOrder })).toEqual([]);
    expect(broken(flag(toggles(16), toggles(17)), { writeOrder })).toContain("monotonic reads");
  });

  test("a search that reaches its limit does not pass", () => {
    const options = { writeOrder, configurationsMax: 1 };
    expect(checkSession(flag(toggles(8), toggles(9)), "monotonic reads", options).verdict).toBe("unknown");
  });
});

describe("the order of writes", () => {
  const twoWriters = historyOf(["Ann", write(1), null, 0, 1], ["Ben", write(2), null, 2, 3]);
  const reads = (client: string, ...values: number[]) =>
    values.flatMap((value, index) => historyOf([client, read(), value, 10 + 2 * index, 11 + 2 * index]));

  test("a violation that only real time shows keeps its verdict, and gets a remark unless that order was asked for", () => {
    const history = [...twoWriters, ...reads("Ben", 1)];
    expect(checkSession(history, "read your writes")).toMatchObject({
      verdict: "violation",
      remarks: [expect.stringContaining('writeOrder: "any"')],
    });
    const askedFor = checkSession(history, "read your writes", { writeOrder: "real time" });
    expect([askedFor.verdict, askedFor.remarks]).toEqual(["violation", undefined]);
    expect(broken(history, anyOrder)).toEqual([]);
  });

  test("a client may see either order, but not both", () => {
    expect(broken([...twoWriters, ...reads("Cat", 1, 2), ...reads("Dan", 2, 1)], anyOrder)).toEqual([]);
    const history = [...twoWriters, ...reads("Cat", 1, 2, 1)];
    expect(broken(history, anyOrder)).toEqual(["monotonic reads"]);
    expect(checkSession(history, "monotonic reads", anyOrder)).toMatchObject({
      wrong: [0, 1, 2, 3, 4],
      origins: [0, 1],
    });
    expect(checkSession(history, "monotonic reads").remarks).toBeUndefined();
  });

  test("a write follows what its writer has written or read", () => {
    const own = historyOf(["Ann", write(1), null, 0, 1], ["Ann", write(2), null, 2, 3]);
    expect(broken([...own, ...reads("Ann", 1)], anyOrder)).toEqual(["read your writes"]);
    expect(broken([...own, ...reads("Ben", 2, 1)], anyOrder)).toEqual(["monotonic reads"]);
    const seen = historyOf(["Ann", write(1), null, 0, 1], ["Ben", read(), 1, 2, 3], ["Ben", write(2), null, 4, 5]);
    expect(broken([...seen, ...reads("Ben", 1)], anyOrder)).toEqual(["read your writes"]);
    expect(broken([...seen, ...reads("Cat", 2, 1)], anyOrder)).toEqual(["monotonic reads"]);
  });

  test("an unknown order is refused by name", () => {
    expect(() => checkSession([], "monotonic reads", { writeOrder: "none" as "any" })).toThrow(
      'writeOrder is "none"; it must be "real time" or "any"',
    );
  });
});

test("a guarantee that there is not is refused by name", () => {
  expect(() => checkSession([], "monotone reads" as SessionGuarantee)).toThrow(
    "guarantee is monotone reads; it must be one of read your writes, monotonic reads, monotonic writes, writes follow reads",
  );
});

describe("convergence", () => {
  const writes = historyOf(["A", write(1), null, 0, 5], ["B", write(2), null, 3, 8]);

  test("late reads that agree converge, whichever write they agree on", () => {
    for (const value of [1, 2]) {
      const history = [...writes, ...historyOf(["C", read(), value, 50, 51], ["D", read(), value, 52, 53])];
      expect(checkConvergence(history)).toMatchObject({
        verdict: "convergent",
        why: "all reads after the last write agree (2)",
      });
    }
  });

  test("replicas that each keep their own do not", () => {
    const history = [...writes, ...historyOf(["C", read(), 1, 50, 51], ["D", read(), 2, 52, 53])];
    expect(checkConvergence(history)).toMatchObject({
      verdict: "violation",
      wrong: [0, 1, 2, 3],
      origins: [0, 1],
      why: "after the last write had settled, C read 1 at 51 ms, but D read 2 at 53 ms",
    });
  });

  test("reads before everything has settled do not count", () => {
    const history = [...writes, ...historyOf(["C", read(), 1, 10, 11], ["D", read(), 2, 52, 53])];
    expect(checkConvergence(history).verdict).toBe("violation");
    expect(checkConvergence(history, { settleMs: 20 }).verdict).toBe("convergent");
    expect(checkConvergence(history, { settleMs: 200 })).toMatchObject({
      verdict: "unknown",
      why: "no client read after the last write had settled; add later reads, or lower settleMs",
    });
  });

  test("a store that forgets every acknowledged write gets a remark", () => {
    expect(checkConvergence(historyOf(["A", write(1), null, 0, 1], ["B", read(), null, 2, 3])).why).toBe(
      "all reads after the last write agree (1), but B read nothing at 3 ms, the initial value, although A wrote 1 at 1 ms",
    );
  });

  test("to agree on what was never written is not enough", () => {
    const history = [...writes, ...historyOf(["C", read(), 9, 50, 51], ["D", read(), 9, 52, 53])];
    expect(checkConvergence(history)).toMatchObject({
      wrong: [2],
      why: "C read 9 at 51 ms, but this value was never written",
    });
  });
});
