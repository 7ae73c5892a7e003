/** The checks of the weaker models on long histories: they decide them, and stop at their time limit. */
import { checkCausal, checkSequential, checkSession, sessionGuarantees } from "distlab";
import { expect, onTestFinished, test, vi } from "vitest";

const history = Array.from({ length: 6000 }, (_, at) => ({
  client: `c${at % 5}`,
  invoked: 10 * at,
  returned: 10 * at + 5,
  ...(at % 2 ? { operation: { kind: "read" }, result: at - 1 } : { operation: { kind: "write", value: at } }),
}));

test("a long history is unknown after its time limit, although each value is written once", () => {
  let seconds = 0;
  const clock = vi.spyOn(process, "uptime").mockImplementation(() => seconds++);
  onTestFinished(() => clock.mockRestore());
  for (const { verdict, why } of [
    checkCausal(history, { timeLimitMs: 1 }),
    checkSequential(history, { timeLimitMs: 1 }),
    checkSession(history, "writes follow reads", { timeLimitMs: 1 }),
  ])
    expect([verdict, why]).toEqual(["unknown", expect.stringContaining("timeLimitMs (1) was reached")]);
});

const patient = { timeLimitMs: Infinity };

test("a long history that is right keeps every guarantee", () => {
  for (const variant of ["weak", "memory", "convergent"] as const)
    expect(checkCausal(history, { ...patient, variant }).verdict).toBe("causally consistent");
  for (const guarantee of sessionGuarantees) expect(checkSession(history, guarantee, patient).verdict).toBe(guarantee);
});

test("one stale read in a long history is shrunk to the operations that show it", () => {
  // The client c0 wrote 0 and 10, and then reads 0.
  const stale = [...history, { client: "c0", operation: { kind: "read" }, result: 0, invoked: 1e6, returned: 1e6 + 1 }];
  for (const { verdict, wrong } of [
    checkCausal(stale, patient),
    checkSequential(stale, patient),
    checkSession(stale, "read your writes", patient),
  ]) {
    expect([verdict, wrong?.[0], wrong?.at(-1)]).toEqual(["violation", 0, history.length]);
    // The newer write may reach c0 through a read.
    expect(wrong!.length).toBeLessThanOrEqual(4);
  }
});
