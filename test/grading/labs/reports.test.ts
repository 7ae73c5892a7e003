/** A lab's report, word for word, for runs whose every time is known. */
import { describe, expect, test } from "vitest";
import { crash, cutLinks, grading, linkFault, pause } from "distlab";
import type { LiveRun } from "distlab";
import type { TimedFault } from "../../../lib/sim/live-run";
import { judged, pay, serving } from "./refunds";

describe("where each message takes 10 ms, a report shows", () => {
  const paysTwice = serving(function* (node) {
    yield* pay(node);
    yield* pay(node, "k2");
  });
  function resultUnder(faults: readonly TimedFault[], server = paysTwice): grading.CheckResult {
    const fields = {
      network: { latencyMs: [10, 10] },
      needsAllFaults: true,
      faults: (run: LiveRun) => faults.forEach((fault) => run.inject(fault)),
    };
    const { replay: _replay, ...result } = judged(fields, server, { runs: [1, 1] });
    return result;
  }
  const slowPay = (latencyMs: number) => linkFault("A", "bank", { atMs: 5, untilMs: 15, latencyMs });
  const paused = (nodes: string[], atMs: number, untilMs: number) =>
    nodes.map((node) => pause(node, { atMs, untilMs }));

  test.each<[string[], TimedFault[]]>([
    [[], [slowPay(30)]],
    [["pay from A to bank (step 1) is delayed: it takes 31 ms"], [slowPay(31)]],
    [["bank is paused for 55 ms"], paused(["bank"], 15, 70)],
    [["all nodes except ann are paused for 55 ms"], paused(["A", "bank"], 15, 70)],
    [
      ["all nodes are paused 2 times, for 5 ms in all"],
      [...paused(["A", "bank", "ann"], 11, 13), ...paused(["A", "bank", "ann"], 15, 18)],
    ],
  ])("%j between its first two steps", (waits, faults) => {
    const { frames } = resultUnder(faults).evidence!.storyboard!;
    expect(frames.map((frame) => frame.waits ?? [])).toEqual([[], waits, [], []]);
  });

  test("a cut link, a restart, and on request the whole run", () => {
    const result = resultUnder([
      cutLinks(["bank"], ["A"], { atMs: 15, healAtMs: 35 }),
      crash("A", { atMs: 40, restartAtMs: 45 }),
    ]);
    expect(grading.explainCheck(result, { full: true })).toMatchInlineSnapshot(`
      "✗ Stage 1: paid once
        Broken rule: once
        What happened: ann is paid twice
        8 of 10 steps, concerning k1:
         1. A gets refund from ann (10 ms): id=1.1
              sends pay to bank
         2. bank gets pay from A (20 ms, links cut: bank → A): key=k1 id=1.1
              keys gains [k1]; replies null to A
         3. the reply to pay from bank to A is lost (20 ms): id=1.1
         5. A restarts after a crash (45 ms, links healed)
              saves {boot: 2, data: null}
         7. A gets refund from ann (1010 ms): id=1.1
              sends pay to bank
         8. bank gets pay from A (1020 ms): key=k1 id=2.1
              replies null to A
         9. A gets the reply to pay from bank (1030 ms): id=2.1
              sends pay to bank
        10. bank gets pay from A (1040 ms): key=k2 id=2.2
              keys gains [k2]; replies null to A
        Found by: a refund (seed 1100)

        The whole run:
         1. A gets refund from ann (10 ms): id=1.1
              sends pay key=k1 id=1.1 to bank; sets timer retry
         2. bank gets pay from A (20 ms): key=k1 id=1.1
              keys gains [k1]; replies null to A
         3. the reply to pay from bank to A is lost (20 ms): id=1.1
         4. A crashes (40 ms)
         5. A restarts after a crash (45 ms)
              saves {boot: 2, data: null}
         6. ann's timer retry fires (1000 ms)
              sends refund id=1.1 to A
         7. A gets refund from ann (1010 ms): id=1.1
              sends pay key=k1 id=2.1 to bank; sets timer retry
         8. bank gets pay from A (1020 ms): key=k1 id=2.1
              replies null to A
         9. A gets the reply to pay from bank (1030 ms): id=2.1
              cancels timer retry; sends pay key=k2 id=2.2 to bank; sets timer retry
        10. bank gets pay from A (1040 ms): key=k2 id=2.2
              keys gains [k2]; replies null to A"
    `);
  });

  test("a request that is given up while it is on its way", () => {
    expect(
      grading.explainCheck(
        resultUnder(
          [slowPay(9000)],
          serving((node) => node.within(50, pay(node))),
        ),
      ),
    ).toMatchInlineSnapshot(`
      "✗ Stage 1: paid once
        Broken rule: paid
        What happened: ann is not paid
        2 of 3 steps, concerning k1:
         1. A gets refund from ann (10 ms): id=1.1
              sends pay to bank
          … pay from A to bank (step 1) is delayed, and is still on its way at the end
         2. A's timeout of 50 ms for pay to bank expires, set in step 1 (60 ms)
              replies null to ann
        No server repeats a step.
        At the end, A has no timer and the state {}
        Found by: a refund (seed 1100)"
    `);
  });

  test("the first 900 and the last 100 steps of a long run", () => {
    const { run } = resultUnder(
      [],
      serving(function* (node) {
        for (;;) yield* node.sleep(4);
      }),
    );
    const numbers = run!.lines.flatMap((line) => /^ *(\d+)\. /.exec(line)?.[1] ?? []).map(Number);
    expect([numbers.length, numbers[899], numbers[900]]).toEqual([1000, 900, run!.size - 99]);
    expect(run!.lines).toContain(`      … ${run!.size - 1000} more steps …`);
  });
});
