/** The repairs' faults and reports, and that neither the order of stages nor the number of cores changes a result. */
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";
import {
  car,
  checked,
  dish,
  failureOfEdited,
  ferry,
  medicine,
  offices,
  parcel,
  samples,
  sourceOf,
  taxis,
  testHint,
  testTwoCores,
  tickets,
  topUp,
  totals,
  voucher,
} from "./repair-answers";

const rooms = "09-sharding/one-room-two-keys";

test.each([
  [topUp, "stub", /key A-1.*stops waiting after 300 ms.*key A-2/s],
  [samples, "ten-tries", /add S1 to west, 10 times in all/],
  [ferry, "three-conflicts", /commits → refused.*answers false.*Hint: .*refused again and again/s],
  [totals, "expects-only-the-total", /crashes; restarts.*its call from before the crash/s],
  [dish, "stub", /clock says 12:10.*clock says 12:07/s],
  [offices, "stays-offline", /A \(cannot reach B or bookB\).*stops waiting.*connected again/s],
  [rooms, "remember-refusals", /for Bob.*→ taken.*for Cy.*answers false/s],
  [taxis, "same-name-twice", /A \(cannot reach west\).*crashes;\s+restarts/s],
  [car, "long-timeout", /A \(cannot hear registry\).*stops waiting after 31536000 s/s],
])("%s: the report on %s shows the fault, on one screen", async (id, name, fault) => {
  const result = await checked(id, name);
  const checks = result.checks.map(({ replay: _replay, ...check }) => check);
  const report = grading.explainResult({ ...result, checks }, { maxLines: 35 });
  expect(report).toMatch(fault);
  expect(report).not.toMatch(/\bid=|client\d|seed/);
  await expect(`${report}\n`).toMatchFileSnapshot(`snapshots/${id.split("/")[1]}.txt`);
  // The command line adds five lines.
  expect(report.split("\n").length).toBeLessThanOrEqual(35);
});

test("the progress says that a run fails before that run is shrunk, and never for a right answer", async () => {
  const shrinkingIn = async (name: string) => {
    const stages: unknown[] = [];
    await checked(topUp, name, { isQuick: true, onProgress: (one) => one.isShrinking && stages.push(one.stage) });
    return stages;
  };
  expect([await shrinkingIn("stub"), await shrinkingIn("solution")]).toEqual([[1], []]);
});

test("a handler that calls its own node is judged, and only the beginning of its run is shown", async () => {
  const source = sourceOf(topUp, "solution").replace(
    '"carrier", { kind: "credit",',
    'node.self, { kind: "topUp", shop, receipt,',
  );
  const { checks, problems } = await grading.checkFile({ root, id: topUp, source, types: false });
  expect([problems, checks[0]!.message]).toEqual([
    [],
    expect.stringContaining("look for something that keeps growing"),
  ]);
  expect(checks[0]!.run!.lines.join("\n")).toMatch(/A gets topUp from A/);
  expect(checks[0]!.run!.size).toBeLessThanOrEqual(60);
});

test("a story shows the time in which a lease expires", async () => {
  const report = await failureOfEdited("12-leader-election/vanishing-hosts", "stub", /ttlMs: \d+/, "ttlMs: 60_000");
  expect(report).toMatch(/\(\d{2,}(\.\d)? s later\): asks for the lock → token 2/);
});

test.each(["two-attempts", "three-attempts", "keeps-adopted-name"])("in a duel, %s names two drivers", async (name) => {
  const { message, evidence } = (await checked(taxis, name)).checks[1]!;
  expect([evidence?.situation, message]).toEqual([
    "two claims outbid each other",
    expect.stringMatching(/goes to both/),
  ]);
});

test("a client that comes later starts in the whole run, and has not crashed", async () => {
  const { checks } = await checked(taxis, "stub");
  const lines = checks[0]!.run!.lines.join("\n");
  expect(lines).toContain("client2 starts");
  expect(lines).not.toMatch(/client\d (crashes|restarts)/);
});

testTwoCores(topUp, "stub", 0);

test.each([
  ["11-quorums/stolen-card", "both-must-agree", /A replica said that the card is blocked/],
  [offices, "stub", /A \(cannot reach B or bookB\)/],
  [taxis, "keeps-old-ballot", /wrote Ann \(ballot 1\) with token 3/],
  [tickets, "stub", /A: asks B to take 1.*answers 1.*C: asks B to take 1.*answers 1/s],
  [voucher, "stub", /A appended entry 2 in term 1/],
  [voucher, "marker-without-server", /B: is asked to show the balance.*entry 2 has the same command/s],
  [car, "only-a-decides", /B never gets a reply to its `cleanUp` to A/],
  [samples, "waits-for-ever", /tries to add S\d to \w+, but \w+\s+has\s+become\s+unreachable/],
  [car, "forgets-old-sales", /old\s+program\s+had\s+left\s+it.*Hint: The registry had committed/s],
  [rooms, "long-pauses", /sleeps\s+for\s+up\s+to\s+40000.*Hint: . is asleep/s],
])("%s: the report on %s shows the cause", async (id, name, cause) =>
  expect(grading.explainResult(await checked(id, name))).toMatch(cause),
);

testHint(offices, "remembers-sold-out", /has a seat already/);

test.each([dish, rooms, offices, taxis, tickets, voucher, medicine, car, parcel])(
  "%s: the solution passes the scripted runs, with no warning",
  async (id) => {
    const result = await checked(id, "solution", { isQuick: true });
    expect(result.checks.map(({ passed }) => passed)).toEqual([true, true]);
    expect(grading.explainResult(result)).not.toContain("For the lab's author");
  },
);

test("a check that is stopped awards nothing for a stage that went ahead", async () => {
  const stopper = new AbortController();
  const options = { isQuick: true, firstStage: 2, signal: stopper.signal };
  const result = await checked(topUp, "solution", { ...options, onProgress: ({ early }) => early && stopper.abort() });
  expect(result).toMatchObject({ score: 0, problems: ["the check was stopped before its end"] });
});
