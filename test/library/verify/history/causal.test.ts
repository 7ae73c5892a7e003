/** Causal consistency: histories that it allows, and the smallest part of those that it does not. */
import { describe, expect, test } from "vitest";
import { checkCausal } from "../../../../lib/verify/history/causal";
import { checkSequential } from "../../../../lib/verify/history/sequential";
import { historyOf, read, write } from "./histories";
import { backAndForth, held, variants } from "./causal-setup";

describe("histories of the literature", () => {
  test("an answer is not seen without the question", () => {
    const found = checkCausal(
      historyOf(
        ["Alice", write("lost my ring", "post"), null, 0, 1],
        ["Alice", write("found it", "post"), null, 2, 3],
        ["Bob", read("post"), "found it", 4, 5],
        ["Bob", write("glad to hear", "reply"), null, 6, 7],
        ["Carol", read("reply"), "glad to hear", 8, 9],
        ["Carol", read("post"), "lost my ring", 10, 11],
      ),
    );
    expect(found).toMatchObject({ verdict: "violation", wrong: [0, 1, 2, 3, 4, 5], origins: [] });
    expect(found.why).toBe(
      'Carol read "lost my ring" from post at 11 ms, but that was overwritten: ' +
        'Alice wrote "found it" to post causally before this read',
    );
  });

  test("store buffering and reads of two writes in two orders are causal, though not sequential", () => {
    const buffering = historyOf(
      ["A", write(1, "x"), null, 0, 1],
      ["B", write(1, "y"), null, 0, 1],
      ["A", read("y"), null, 2, 3],
      ["B", read("x"), null, 2, 3],
    );
    expect(held(buffering)).toEqual(variants);
    expect(checkSequential(buffering).verdict).toBe("violation");
    const disagreement = historyOf(
      ["A", write(1), null, 0, 1],
      ["B", write(2), null, 0, 1],
      ["C", read(), 1, 2, 3],
      ["C", read(), 2, 4, 5],
      ["D", read(), 2, 2, 3],
      ["D", read(), 1, 4, 5],
    );
    // Two orders of the same two writes: each client by itself is right, together they are not.
    expect(held(disagreement)).toEqual(["weak", "memory"]);
  });

  test("a client that goes back and forth between two writes has no order by itself", () => {
    expect(held(backAndForth)).toEqual(["weak"]);
    expect(checkCausal(backAndForth).why).toBe(
      "no order that puts causes before their effects explains these results: C read 1, then read 2, then read 1",
    );
  });

  test("all may agree on the writes of each key, and one client still have no order (figure 3b of POPL 2017)", () => {
    const history = historyOf(
      ["A", write(1, "z"), null, 0, 1],
      ["A", write(1, "x"), null, 2, 3],
      ["A", write(1, "y"), null, 4, 5],
      ["B", write(2, "x"), null, 0, 1],
      ["B", read("z"), null, 2, 3],
      ["B", read("y"), 1, 6, 7],
      ["B", read("x"), 2, 8, 9],
    );
    expect(held(history)).toEqual(["weak", "convergent"]);
  });

  test("a violation of only the default definition names the strongest variant that accepts the history", () => {
    const lastWriteWins = historyOf(
      ["A", write(1, "z"), null, 0, 1],
      ["A", write(1, "x"), null, 2, 3],
      ["A", write(1, "y"), null, 4, 5],
      ["B", write(2, "x"), null, 6, 7],
      ["B", read("z"), null, 8, 9],
      ["B", read("y"), 1, 10, 11],
      ["B", read("x"), 2, 12, 13],
    );
    expect(String(checkCausal(lastWriteWins))).toContain('With variant: "convergent", there is no violation');
    expect(String(checkCausal(backAndForth))).toContain('With variant: "weak", there is no violation');
    expect(checkCausal(lastWriteWins, { variant: "memory" }).remarks).toBeUndefined();
    expect(checkCausal(historyOf(["A", write(1), null, 0, 1], ["A", read(), null, 2, 3])).remarks).toBeUndefined();
  });

  test("a value from nowhere is wrong by itself", () => {
    const found = checkCausal(historyOf(["A", write(1), null, 0, 1], ["B", read(), 7, 2, 3]));
    expect(found).toMatchObject({ wrong: [1], why: "B read 7 at 3 ms, but this value was never written" });
  });

  test("the value at the beginning is gone once a write has been seen", () => {
    const history = historyOf(["A", write(1), null, 0, 1], ["B", read(), 1, 2, 3], ["B", read(), 0, 4, 5]);
    expect(checkCausal(history, { initial: 0, variant: "weak" })).toMatchObject({
      wrong: [0, 1, 2],
      why: "B read 0 at 5 ms, but that was overwritten: A wrote 1 causally before this read",
    });
  });

  test("a write that never returned may have happened, and what its client did next does not depend on it", () => {
    const history = historyOf(
      ["A", write(1, "x"), null, 0],
      ["A", write(1, "y"), null, 5, 6],
      ["B", read("y"), 1, 7, 8],
    );
    expect(held([...history, ...historyOf(["B", read("x"), null, 9, 10])])).toEqual(variants);
    expect(held([...history, ...historyOf(["B", read("x"), 1, 9, 10])])).toEqual(variants);
  });

  test("what is not a read or a write is refused by name", () => {
    expect(() => checkCausal(historyOf(["A", { kind: "enqueue", value: 1 }, null, 0, 1]))).toThrow(
      'checkCausal: operation is {"kind":"enqueue","value":1}; its kind must be one of read, get, write, put, delete',
    );
  });
});
