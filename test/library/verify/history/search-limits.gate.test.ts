/** A search that reaches one of its limits gives no wrong verdict. */
import { checkCausal, checkLinearizable, models } from "distlab";
import { expect, test } from "vitest";

const write = (client: string, value: number, at: number) => ({
  client,
  operation: { kind: "write", value },
  result: "ok",
  invoked: at,
  returned: at + 1,
});
const read = (client: string, result: number, at: number) => ({
  ...write(client, result, at),
  operation: { kind: "read" },
  result,
});

test("a causal search that may try only one source of a read reports unknown, and no violation", () => {
  // A has overwritten its own 1, so it must have read the 1 of B, which is tried second.
  const history = [write("B", 1, 0), write("A", 1, 2), write("A", 2, 4), read("A", 1, 6)];
  expect(checkCausal(history).verdict).toBe("causally consistent");
  expect(checkCausal(history, { configurationsMax: 1 }).verdict).toBe("unknown");
});

test("the linearization is complete after the search has freed its abandoned orders", () => {
  // In each round, two writes overlap, and the read allows only the order B, A.
  const starts = Array.from({ length: 70_000 }, (_, round) => 3 * round);
  const history = starts.flatMap((at) => [write("A", 1, 2 * at), write("B", 2, 2 * at), read("C", 1, 2 * at + 2)]);
  const { linearization } = checkLinearizable(history, models.register(), { timeLimitMs: 100_000 });
  const expected = starts.flatMap((index) => [index + 1, index, index + 2]);
  // A diff of lists this long would take minutes.
  expect(expected.findIndex((operation, position) => linearization?.[position] !== operation)).toBe(-1);
});
