/** A long fault: where it begins, when the nodes pause, what it does to the network, and how a report words it. */
import { describe, expect, test } from "vitest";
import { crash, cutLinks, holdLinks, linkFault, pause, simulate } from "distlab";
import type { AnyProtocol } from "distlab";
import { holding, type Hold } from "../../../lib/labs/holding";
import {
  faultsOf,
  longFaultText,
  planLongFault,
  timelineOf,
  withFewerSeconds,
  withShorterPauses,
  type LongFault,
} from "../../../lib/labs/judge/long-faults";
import { MessageGroups } from "../../../lib/labs/judge/message-groups";
import { pay, refunds, serving } from "./refunds";

const fault: LongFault = {
  kind: "cut",
  message: { seed: 1, atMs: 1400, from: "A", to: "db", kind: "put" },
  links: [["A", "B"], ["db"]],
  isDouble: false,
  pausesFromMs: 2000,
  seconds: 3,
  pauseMs: 0,
  pausesOften: false,
  endsAfterPause: false,
};

test.each([
  [{ pausesOften: true }, [2000, 3000, 4000, 5000], []],
  [{ pauseMs: 10 }, [2000, 3010, 4010, 5010], [3000]],
  [{ pauseMs: 10, pausesOften: true }, [2010, 3020, 4030, 5030], [2000, 3010, 4020]],
  [{ pauseMs: 10, endsAfterPause: true }, [2000, 3010, 4010, 5020], [3000, 5010]],
])("with %j, the seconds begin at %j, and the pauses at %j", (fields, secondsAtMs, pausesAtMs) => {
  expect(timelineOf({ ...fault, ...fields })).toEqual({ secondsAtMs, pausesAtMs, endsAtMs: secondsAtMs[3]! + 0.5 });
});

const whole = { atMs: 1400, healAtMs: 5000.5 };
const lateBy = (latencyMs: number) => linkFault("A", "db", { atMs: 1400, untilMs: 1400.001, latencyMs });
const downUntil = (restartAtMs: number) => crash("A", { atMs: 1400.001, restartAtMs });

test.each<[string, Partial<LongFault>, object[]]>([
  ["the links A, B → db are cut for 4 s", {}, [cutLinks(["A", "B"], ["db"], whole)]],
  [
    "the links A, B ↔ db are cut for 4 s",
    { isDouble: true },
    [cutLinks(["A", "B"], ["db"], whole), cutLinks(["db"], ["A", "B"], whole)],
  ],
  [
    "that link is blocked for 4 s",
    { kind: "hold" },
    [holdLinks(["A"], ["db"], whole), cutLinks(["A"], ["db"], { atMs: 1700, healAtMs: 5000.25 })],
  ],
  ["that message is delayed for 4 s", { kind: "late" }, [lateBy(3600.5)]],
  [
    "that message is delayed and A is down for 4 s",
    { kind: "crash", isDouble: true },
    [downUntil(5000.5), lateBy(3600.5)],
  ],
  [
    "A is down for 3 min, with all nodes paused for 178 s of it",
    { kind: "crash", pauseMs: 89_000, endsAfterPause: true },
    [
      downUntil(183_000.5),
      pause("db", { atMs: 3000, untilMs: 92_000 }),
      pause("db", { atMs: 94_000, untilMs: 183_000 }),
    ],
  ],
  ["A restarts, and that message takes effect late", { kind: "restart", delayMs: 70 }, [downUntil(1405), lateBy(70)]],
  ["db holds that request and serves others first", { kind: "overtaken" }, []],
  ["such requests are held at db and log for 4 s", { kind: "busy", holders: ["db", "log"] }, []],
  ["such requests are lost on their way to db for 4 s", { kind: "busy", holders: ["db"], isDouble: true }, []],
])("%s", (text, fields, faults) => {
  expect(longFaultText({ ...fault, ...fields })).toBe(`when A sends put to db, ${text}`);
  expect(faultsOf({ ...fault, ...fields }, ["A", "db"])).toEqual(faults);
});

test("shrinking tries only shorter faults, the shortest first", () => {
  expect(withFewerSeconds({ ...fault, seconds: 16 }).map(({ seconds }) => seconds)).toEqual([2, 4, 8]);
  expect(withShorterPauses({ ...fault, pauseMs: 100_000 }).map(({ pauseMs }) => pauseMs)).toEqual([0, 5000, 20_000]);
});

describe("planned from a recorded refund", () => {
  const groups = new MessageGroups();
  simulate({
    protocol: { A: serving(pay)(), ...refunds.services, ...refunds.clients } as Record<string, AnyProtocol>,
    faults: (run) => groups.watch(run, 1, refunds),
  });
  const planned = (kind: LongFault["kind"]) =>
    Array.from({ length: 40 }, (_, index) =>
      planLongFault({ kinds: [kind], secondsMax: 10, recordedMs: 900 }, groups, index, index)!,
    );

  test.each([
    ["cut", ["A ann", "A bank", "ann A", "bank A"]],
    ["crash", ["A ann", "A bank"]],
    ["restart", ["A ann", "A bank"]],
    ["overtaken", ["A bank"]],
    ["busy", ["A bank"]],
  ] as const)("%s begins on the links %j", (kind, expected) => {
    expect(new Set(planned(kind).map(({ links }) => links.join(" ")))).toEqual(new Set(expected));
  });

  test.each([
    ["cut", 6],
    ["busy", 6],
    ["late", 2],
  ] as const)("%s lasts from %i seconds to the lab's most, after the recorded part", (kind, least) => {
    const lengths = planned(kind).map(({ seconds }) => seconds);
    expect([Math.min(...lengths), Math.max(...lengths), planned(kind)[0]!.pausesFromMs]).toEqual([least, 10, 900]);
  });
});

// The number of a request is the time at which it arrives.
test.each<[Partial<Hold>, string]>([
  [{}, "put10 get30 put20 put40 put60"],
  [{ fromMs: 21, untilMs: 70 }, "put10 put20 get30 put40 put60"],
  [{ overtakenBy: 2 }, "put10 get30 put40 put20 put60"],
  [{ loses: true, untilMs: 60 }, "put10 get30 put60"],
  [{ senders: ["B"] }, "put10 put20 get30 put40 put60"],
])("a service that holds puts from 20 to 50 ms, with %j, carries out %s", (fields, order) => {
  const A: AnyProtocol = {
    name: "sender",
    start: (_self, _saved, out) => ([10, 20, 30, 40, 60].forEach((ms) => out.setTimer(`${ms}`, [ms - 1, ms - 1])), {}),
    onTimer: (_state, at, out) => out.send("db", { kind: at === "30" ? "get" : "put", at }),
    onMessage() {},
  };
  const log: AnyProtocol = {
    name: "log",
    start: () => ({ done: [] }),
    onMessage: (state, message) => void (state as { done: unknown[] }).done.push(message),
  };
  const db = holding(log, {
    kind: "put",
    senders: ["A"],
    fromMs: 20,
    untilMs: 50,
    overtakenBy: undefined,
    loses: false,
    ...fields,
  });
  const { done } = simulate({ protocol: { A, db }, network: { latencyMs: [1, 1] } }).states.db as {
    done: { kind: string; at: string }[];
  };
  expect(done.map(({ kind, at }) => kind + at).join(" ")).toBe(order);
});
