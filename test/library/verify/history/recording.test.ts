/** Usual slips in recording a history, and the reason that is given for reads that overlap. */
import { checkLinearizable } from "distlab";
import type { Data, Operation } from "distlab";
import { expect, test } from "vitest";

const write = (value: number, invoked: number, returned: number, result: Data = "ok"): Operation => ({
  client: `writer${value}`,
  operation: { kind: "write", value },
  result,
  invoked,
  returned,
});
const read = (client: string, result: Data, invoked: number, returned: number): Operation => ({
  client,
  operation: { kind: "read" },
  result,
  invoked,
  returned,
});

test.each<Data>(["timeout", "Timed out", { error: "timeout" }, { ok: false }, { status: "failed" }])(
  "a write that returned %j is named",
  (result) => {
    const verdict = checkLinearizable([write(1, 0, 5, result), read("ben", null, 6, 7)]);
    expect(String(verdict)).toMatch(/history\[0\] returned .* judged as a success\. Leave `returned` out/);
  },
);

test.each([null, Infinity])("returned: %s is refused with the right form", (returned) => {
  expect(() => checkLinearizable([write(1, 0, returned as number)])).toThrow("Leave `returned` out");
});

test("a result without `returned` is named, also if other operations have returned", () => {
  const { returned: _returned, ...misspelt } = read("cy", 99, 4, 5);
  expect(checkLinearizable([write(1, 0, 1), read("ben", 1, 2, 3), misspelt]).remarks).toEqual([
    expect.stringContaining("history[2] has a result but no field `returned`"),
  ]);
});

test("reads that overlap and disagree are explained by the absence of writes", () => {
  const reads = [read("C", 1, 11, 13), read("D", 2, 12, 14)];
  expect(checkLinearizable([write(1, 5, 10), write(2, 7, 9), ...reads]).why).toBe(
    "D read 2 at 14 ms, although C read 1 at 13 ms and no write of either value was under way during the two reads",
  );
});
