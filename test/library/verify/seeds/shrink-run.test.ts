/** `shrinkRun`: how small a failing run gets, and what its report says. */
import { checkLinearizable, linearizable, models, playSchedule, shrinkRun } from "distlab";
import type { Operation, Protocol } from "distlab";
import { describe, expect, it } from "vitest";
import { briefData } from "../../../../lib/base/trace/format-value";
import { differences } from "../../../../lib/base/trace/diff";
import { hasLeader, stall, storm } from "./shrink-run-setup";

describe("a property that fails", () => {
  it("names what a crash within a step has cut off", () => {
    const moves = [
      { kind: "timer", node: "A", timer: "election" },
      { kind: "deliver", from: "A", to: "B", nth: 1, effectsKept: 1 },
    ] as const;
    expect(playSchedule(storm("answers before saving", 1), { moves }).lines[1]).toMatch(
      /sends Vote term=1 to A, and crashes before it saves \{term: 1, votedFor: A, /,
    );
  });
});

describe("a stall", () => {
  it("says what is missing and what repeats, and guesses no cause", () => {
    const failure = shrinkRun(storm("any message resets the timer", 1), { stall: { ...stall, until: hasLeader } })!;
    expect(failure.kind).toBe("stall");
    expect(failure.sentence).toMatch(/^no leader for 1.5 s: the same steps repeat$/);
    expect(failure.size).toBeLessThan(5);
    expect(String(failure)).toMatch(/\[\d+ times at A, B, C\] [ABC] receives Ask seq=\d+ from ann, sends Busy to ann/);
  });

  it("names who waits, and keeps the loss that it takes", () => {
    const options = storm("no retry", 1);
    const failure = shrinkRun(options, { stall })!;
    expect(failure.run.headlines.slice(0, failure.size)).toEqual([
      "ann's timer ask fires",
      "Ask seq=1 from ann to A is lost",
    ]);
    expect(failure.sentence).toMatch(/^no answer to ann's \{kind: ask, seq: 1\} for 1.5 s/);
    const { schedule } = JSON.parse(JSON.stringify({ schedule: failure.schedule })) as typeof failure;
    expect(shrinkRun(options, { stall, schedule, movesMax: 0 })!.lines).toEqual(failure.lines);
    expect(shrinkRun(storm(undefined, 1), { stall, schedule, movesMax: 0 })).toBeUndefined();
  });

  it("shows the one step among many alike in which a list loses an item", () => {
    const forgetful: Protocol<{ ticks: number; log: number[] }, never, "tick"> = {
      name: "forgetful",
      start(_self, _saved, out) {
        out.setTimer("tick", [10, 10]);
        return { ticks: 0, log: [1, 2] };
      },
      onMessage: () => undefined,
      onTimer(state, _timer, out) {
        if (++state.ticks === 20) state.log.pop();
        out.setTimer("tick", [10, 10]);
      },
    };
    const never = { afterMs: 0, withinMs: 1000, until: () => false };
    expect(String(shrinkRun({ protocol: forgetful, nodes: 1, untilMs: 1000 }, { stall: never }))).toContain(
      "20. A's timer tick fires, ticks 19 → 20, log loses [2]",
    );
  });

  it.each([
    [{ stall: { afterMs: 1 } }, "stall.withinMs is"],
    [{ stall: { ...stall, goal: hasLeader } }, "goal"],
    [{ movesMax: -1 }, "movesMax is -1; it must be a whole number from 0"],
  ])("refuses %j", (options, message) => {
    expect(() => shrinkRun(storm(undefined, 1), options as never)).toThrow(message);
  });
});

describe("values in few words", () => {
  it.each([
    [{ term: 1, log: [1] }, { term: 2, log: [1, 2] }, ["term 1 → 2", "log gains [2]"]],
    [{ log: [1, 2, 3] }, { log: [1] }, ["log loses [2, 3]"]],
    [{ log: [1, 2, 3] }, { log: [3, 4] }, ["log loses [1, 2] at its front", "log gains [4]"]],
    [{ log: [1, 2, 3] }, { log: [1, 4] }, ["log ends in [4] instead of [2, 3]"]],
    [{ data: { x: 1 } }, { data: { y: 1 } }, ["data.y = 1", "data.x is removed"]],
    [{ same: [{}] }, { same: [{}] }, []],
  ])("%j → %j", (before, after, changes) => expect(differences(before, after)).toEqual(changes));

  it("keeps the numbers of a long value", () => {
    const log = Array.from({ length: 500 }, (_, index) => ({ index }));
    expect(briefData({ log, term: 7 }, 60)).toBe("{log: [… 499 more, {index: 499}], term: 7}");
  });
});

describe("the verdict on a store's history", () => {
  const append = (value: string, invoked: number): Operation => ({
    client: "ann",
    operation: { kind: "append", key: "x", value },
    result: null,
    invoked,
    returned: invoked + 1,
  });
  const verdictOn = (appended: readonly string[], result: string | null) => {
    const read = { client: "bob", operation: { kind: "get", key: "x" }, result, invoked: 20, returned: 21 };
    return checkLinearizable([...appended.map((value, place) => append(value, 2 * place)), read], models.keyValue());
  };

  it("says that an append was applied twice, with both operations", () => {
    const { why, wrong } = verdictOn(["a;", "b;"], "a;b;a;");
    expect(why).toBe(
      'bob read "a;b;a;" from x at 21 ms, but ann appended "a;" to x only once (0–1 ms): it was applied twice',
    );
    expect(wrong).toEqual([0, 2]);
  });

  it.each([
    [["a;", "a;"], "a;a;a;"],
    [["a;"], "a;z;a;"],
    [["ab", "a", "b"], "ababz"],
  ])("does not say so where %j were appended and %j was read", (appended, result) => {
    const { verdict, why } = verdictOn(appended, result);
    expect(verdict).toBe("violation");
    expect(why).not.toContain("applied");
  });

  it("names the append that a read has missed", () => {
    expect(verdictOn(["a;"], null).why).toBe(
      'bob read nothing from x at 21 ms, although ann\'s append of "a;" had returned at 1 ms',
    );
  });

  it("calls a store a store", () => {
    expect(linearizable(models.keyValue()).name).toBe("linearizable as a key-value store");
  });
});
