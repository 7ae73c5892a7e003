/** The labs' judge, on a small lab: what a pass means, whose mistake a failure is, long faults, and the reports. */
import { describe, expect, test } from "vitest";
import { adversary, crash, cutLinks, grading, sequential, service } from "distlab";
import type { LabDraw, LabScene, LiveRun, Out, Run, SequentialNode, World } from "distlab";
import { judgeScript, type Confinement } from "../../../lib/course/grading/processes/judge";
import { judged, labOf, pay, payments, refunds, serving } from "./refunds";

const payingAgainAfter = (ms: number) =>
  serving(function* (node) {
    yield* pay(node);
    yield* node.sleep(ms);
    yield* pay(node, "k2");
  });

describe("after its goal, a run", () => {
  test("goes on, for as long as the scene says", () => {
    expect(judged({}, payingAgainAfter(3000)).message).toBe("ann is paid twice");
    expect(judged({ afterGoalMs: 1000 }, payingAgainAfter(3000)).passed).toBe(true);
  });

  test("adds nothing to the scores, but is still judged", () => {
    const scores = ({ counts }: Run) => [{ name: "sent", value: counts.sent, unit: "messages", par: 3 }];
    expect(judged({ scores })).toMatchObject({ passed: true, measures: [{ value: 3 }] });
    expect(judged({ scores }, payingAgainAfter(3000)).message).toBe("ann is paid twice");
  });

  test("may reach its limit of events", () => {
    const busy = serving(function* (node) {
      for (;;) yield* pay(node);
    });
    expect(judged({ limits: { events: 50 } }, busy).passed).toBe(true);
  });
});

const slip = (): undefined => [][0]![0];

test.each([
  [{ liveness: (world: World) => payments(world) > 0 }, /scene.liveness returned false; a rule must return/],
  [{ faults: [crash("A", { atMs: 1 })] }, /scene.faults is .*a function/],
  [{ clients: { A: serving(pay)() } }, /scene.clients is "A"/],
  [{ safety: (world: World) => (world.state("bank") as { paid: [] }).paid.length }, /scene.safety threw TypeError/],
  [{ scores: () => [][0]![0] }, /scene.scores threw TypeError/],
  [{ faults: (run: LiveRun) => run.afterStep(slip) }, /a function of the lab threw TypeError/],
  [{ faults: (run: LiveRun) => run.beforeEffect(slip) }, /a function of the lab threw TypeError/],
  [{ faults: (run: LiveRun) => run.at(1, slip) }, /a function of the lab threw TypeError/],
  [{ script: (run: LiveRun) => ({ advance: () => run.nowMs > 0 && slip() }) }, /scene.script threw TypeError/],
  [
    { safety: () => ({ rule: "no", sentence: "no" }), story: () => ({ subject: "", notes: slip }) },
    /a function of the lab threw/,
  ],
  [{ services: { bank: service({ state: { keys: [] }, requests: { pay: slip } }) } }, /own node bank failed on pay/],
  [{ calmAtMs: "soon" }, /scene.calmAtMs is "soon"/],
  [{ clients: { ann: { name: "ann", start: () => [][0]![0], onMessage() {} } } }, /the lab's own node ann failed/],
])("a mistake in the lab is reported as the lab's (%#)", (fields, sentence) => {
  const { passed, message, hint } = judged(fields);
  expect([passed, message, hint]).toEqual([
    false,
    expect.stringMatching(sentence),
    expect.stringMatching(/in the check/),
  ]);
});

test.each(["safety", "liveness"])("a run that %s cannot decide is not counted", (rule) => {
  const undecided = { rule: "hard", sentence: "too large", isUndecided: true };
  const scenario = ({ seed }: LabDraw) => ({ ...refunds, [rule]: () => (seed === 2100 ? undecided : undefined) });
  expect(judged({}, serving(pay), { scene: scenario }).coverage).toMatch(/in 3 .*1 more run could not be decided/);
});

describe("with a server that writes numbers", () => {
  const db = service({
    state: { last: 0 },
    requests: { set: (state, { to }: { to: number }) => void (state.last = to) },
  });
  const lastOf = (world: World): number => (world.state("db") as { last: number }).last;
  function rising(): LabScene {
    let highest = 0;
    return {
      config: { servers: ["A"] },
      services: { db },
      isAsynchronous: true,
      safety(world) {
        if (lastOf(world) < highest) return { rule: "rising", sentence: `${highest} falls to ${lastOf(world)}` };
        highest = lastOf(world);
        return undefined;
      },
    };
  }
  const writing = (how: "call" | "send", numbers: number[]) => () =>
    sequential(function* (node) {
      for (const to of numbers) yield* node[how]("db", { kind: "set", to });
    });

  test("a rule that remembers is shrunk with a fresh memory", () => {
    const { message, evidence } = judged({}, writing("call", [1, 2, 3, 2]), { scene: rising });
    expect([message, evidence!.isShrunk]).toEqual(["3 falls to 2", true]);
  });

  test("links are ordered if the adversary may not reorder", () => {
    const passes = (reordering: boolean): boolean => {
      const contract = { failures: "none", links: { reordering, loss: false, duplication: false } } as const;
      const scenario = () => ({ ...rising(), calmAtMs: 300, faults: adversary({ untilMs: 300, contract }) });
      return judged({}, writing("send", [1, 2, 3]), { scene: scenario }).passed;
    };
    expect([passes(false), passes(true)]).toEqual([true, false]);
  });
});

test("shrinking keeps to the rule that was broken", () => {
  const scenario = ({ shrinkable }: LabDraw): LabScene => {
    const rule = shrinkable([1, 2, 3]).length === 3 ? "the first rule" : "another rule";
    return { ...refunds, liveness: (world) => (payments(world) < 2 ? { rule, sentence: rule } : undefined) };
  };
  expect(judged({}, serving(pay), { scene: scenario }).evidence!.rule).toBe("the first rule");
});

const textOf = (result: grading.CheckResult): string => grading.explainCheck(result).replaceAll(/\s+/g, " ");

describe("long faults", () => {
  const longFaults = { kinds: ["cut", "hold", "late", "crash"] } as const;
  const underLongFaults = (refund: Parameters<typeof serving>[0]) =>
    judged({}, serving(refund), { runs: [14, 14], longFaults });

  test("leave a server that never gives up alone", () => {
    expect(underLongFaults(pay)).toMatchObject({ passed: true });
  });

  for (const ms of [3000, 60_000, 7_200_000])
    test(`outlast a timeout of ${ms} ms, and the report shows it`, () => {
      const refund = (node: SequentialNode) => node.within(ms, pay(node));
      expect(judged({}, serving(refund)).passed).toBe(true);
      const text = textOf(underLongFaults(refund));
      expect(text).toMatch(
        /pay from A to bank is lost \(\d+ times.*timeout of .* for pay to bank expires.*does not send this pay to bank again/,
      );
      expect(text).toMatch(/Found by: a refund: when A sends pay to bank, /);
    });

  test("outlast thirty tries", () => {
    const { message } = underLongFaults(function* (node) {
      for (let tries = 0; tries < 30 && (yield* node.within(300, pay(node), "late")) === "late"; tries++);
    });
    expect(message).toBe("ann is not paid");
  });

  test("outlast an expiry that no timer reveals", () => {
    const { message } = underLongFaults(function* (node) {
      yield* pay(node, `k${1 + Math.floor((yield* node.local((_, out) => out.localTime)) / 120_000)}`);
    });
    expect(message).toBe("ann is paid twice");
  });

  test("are stored with a failure, which is gone once the answer is repaired", () => {
    const lab = labOf({ runs: [14, 14], longFaults });
    const answerOf = (refund: Parameters<typeof serving>[0]) => grading.directAnswer({ server: serving(refund) });
    const impatient = answerOf((node) => node.within(5000, pay(node)));
    const keep = JSON.parse(JSON.stringify(grading.runChecks(lab, impatient, { drawings: "none" })[0]!.keep));
    expect(lab.checks[0]!.again!(impatient, keep)?.message).toBe("ann is not paid");
    expect(lab.checks[0]!.again!(answerOf(pay), keep)).toBeUndefined();
  });

  test("reach a message that is sent after the first two seconds", () => {
    const { message } = underLongFaults(function* (node) {
      yield* node.sleep(2100);
      yield* node.within(8000, pay(node));
    });
    expect(message).toBe("ann is not paid");
  });

  test("that are misspelt, or mostly untried, get a remark", () => {
    expect(judged({}, serving(pay), { longFault: longFaults } as never).note).toContain("did you mean longFaults?");
    expect(judged({}, serving(pay), { runs: [2, 2], longFaults }).note).toMatch(
      /^For the lab's author .*only 2 of the \d+ long faults/,
    );
    expect(underLongFaults(pay).note ?? "").not.toContain("long faults");
  });

  test("show a server that is still waiting at the deadline as such", () => {
    const patient = serving(function* (node) {
      while ((yield* node.within(300, pay(node), "late")) === "late") yield* node.sleep(100_000_000);
    });
    const text = textOf(judged({}, patient, { runs: [14, 14], longFaults }));
    expect(text).toMatch(
      /does not send this pay to bank again before the run ends.*the deadline is 5 s after the faults end/,
    );
  });

  test("of an unknown kind are refused", () => {
    expect(() => labOf({ longFaults: { kinds: ["drop" as never] } })).toThrow(/longFaults.kinds\[0\] is "drop"/);
  });
});

describe("a report", () => {
  test("names a reply by its result, and shows the last of several requests", () => {
    const bank = service({ state: { keys: [] }, durable: false, requests: { pay: () => "refused" } });
    const fiveTries = serving(function* (node) {
      for (let tries = 0; tries < 5; tries++) yield* pay(node);
    });
    const result = judged({ services: { bank } }, fiveTries);
    expect(textOf(result)).toMatch(/bank gets pay from A \(5 times/);
    expect(result.evidence!.storyboard!.ending!.repeats).toEqual([]);
    expect(result.run!.lines.join()).toMatch(/A gets "refused" from bank.*ann gets a reply from A/);
  });

  test("shows a delay that outlasts a long timer, also in a run without times", () => {
    const newKey = serving(function* (node) {
      const [firstResult] = yield* node.first(2, [node.sleep(60_000), pay(node)]);
      if (firstResult === undefined) yield* pay(node, "k2");
    });
    const text = textOf(judged({ isAsynchronous: true }, newKey, { runs: [14, 14], longFaults: { kinds: ["hold"] } }));
    expect(text).toMatch(/delayed for at least 60000 ms/);
  });

  test("calls no first start a restart", () => {
    const faults = (run: LiveRun) => void run.inject(crash("A", { atMs: 0 }));
    expect(judged({ faults, needsAllFaults: true }).run!.lines.join()).not.toContain("restarts");
  });

  test("lists only the timers that are still set at the end", () => {
    const server = () => ({
      name: "server",
      start(_self: string, _saved: null, out: Out<never, string>) {
        for (const timer of ["kept", "cancelled"]) out.setTimer(timer, [9000, 9000]);
        out.cancelTimer("cancelled");
        return {};
      },
      onMessage() {},
      onTimer() {},
    });
    const faults = (run: LiveRun) => void run.inject(cutLinks(["ann"], ["A"], { atMs: 0 }));
    const [state] = judged({ faults }, server).evidence!.storyboard!.ending!.states;
    expect(state!.text).toMatch(/^has the timers \["?kept"?\] and/);
  });

  test("begins with a forgotten yield*", () => {
    const forgetful = serving(function* (node) {
      pay(node);
      yield* node.sleep(1);
    });
    expect(textOf(judged({}, forgetful))).toMatch(/bank.pay\(…\) was created but not run.*Broken rule/);
  });
});

test("a core reports only runs that pass, and the judge plays those that no core has reported", () => {
  const lab = labOf({});
  const right = grading.directAnswer({ server: serving(pay) });
  const wrong = grading.directAnswer({
    server: serving(function* (node) {
      yield* node.sleep(1);
    }),
  });
  const partOf = (answer: grading.Answer, index: number) =>
    lab.checks[0]!.parts!(answer, { seedOffset: 0, exports: lab.exports })(index);
  expect(partOf(wrong, 1)).toBeUndefined();
  const passes = [0, 1, 2, 3, 4].map((index) => partOf(right, index)!);
  const pointsAfter = (count: number): number =>
    grading.runChecks(lab, wrong, { drawings: "none", finished: passes.slice(0, count) })[0]!.points;
  expect(pointsAfter(4)).toBe(0);
  expect(pointsAfter(5)).toBe(1);
});

test("cores share a stage's parts, and each stops at its first part that fails", () => {
  const lab = labOf({});
  const check = {
    ...lab.checks[0]!,
    partCounts: [2, 7],
    parts: () => (index: number) => (index === 3 ? undefined : { index }),
  };
  const confinement = { load: () => ({}), withTimeLimit: (_ms: number, run: () => unknown) => run() };
  const reportedBy = (core: number, isQuick: boolean): unknown[] => {
    const reported: unknown[] = [];
    const share = { kind: "share", stages: [1], core, cores: 2 } as const;
    judgeScript(
      { ...lab, checks: [check] } as unknown as grading.Exercise,
      { script: "", seedOffset: 0, checkMsMax: 1000, ...share, isQuick },
      (message) => message.kind === "part" && reported.push([message.index, message.part]),
      confinement as unknown as Confinement,
    );
    return reported;
  };
  const parts = (...indexes: number[]) => indexes.map((index) => [index, { index }]);
  expect(reportedBy(0, false)).toEqual(parts(1));
  expect(reportedBy(1, false)).toEqual(parts(0, 2, 4, 6));
  expect(reportedBy(1, true)).toEqual(parts(0));
});
