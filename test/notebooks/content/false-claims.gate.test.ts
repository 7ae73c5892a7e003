/** The counterexample of each false "Prove or refute" claim in chapters 05 to 11, with a control that keeps the claim. */
import { expect, test } from "vitest";
import {
  checkLinearizable,
  checkSequential,
  delay,
  heartbeatDetector,
  models,
  quorumStore,
  remoteCall,
  simulate,
} from "../../../lib";
import type { Fault, Operation } from "../../../lib";

/** The values that a server without a check for duplicates gives to x, in order. */
function valuesOfX(faults: Fault[]): readonly unknown[] {
  const protocol = remoteCall({ calls: [1, 2], client: "client", server: "server", timeoutMs: 100 });
  const run = simulate({ protocol, network: { latencyMs: 10 }, faults });
  return run.states.server!.performed.map(({ body }) => body);
}

test("05: a late copy of an idempotent request undoes the client's next request", () => {
  expect(valuesOfX([])).toEqual([1, 2]);
  expect(valuesOfX([delay({ from: "client", to: "server", nth: 1, byMs: 300 })])).toEqual([1, 2, 1]);
});

function falseAlarmsWith(timeoutMs: number): number {
  const protocol = heartbeatDetector({ members: ["A", "B"], periodMs: 100, timeoutMs });
  const faults = [delay({ from: "B", to: "A", nth: 2, byMs: 80 })];
  return simulate({ protocol, network: { latencyMs: 10 }, faults, untilMs: 500 }).states["A"]!.falseAlarms;
}

test("06: heartbeats that take 10 ms and then 90 ms outlast a timeout of 150 ms", () => {
  expect(falseAlarmsWith(150)).toBe(1);
  expect(falseAlarmsWith(201)).toBe(0);
});

const readsDuringAWrite = (bensResult: number | null): Operation[] => [
  { client: "Ann", operation: { kind: "write", value: 1 }, result: null, invoked: 0, returned: 100 },
  { client: "Cat", operation: { kind: "read" }, result: 1, invoked: 5, returned: 45 },
  { client: "Ben", operation: { kind: "read" }, result: bensResult, invoked: 55, returned: 95 },
];

test("10: a sequentially consistent history in which no read misses a completed write need not be linearizable", () => {
  expect(checkSequential(readsDuringAWrite(null), models.register()).verdict).toBe("sequentially consistent");
  expect(checkLinearizable(readsDuringAWrite(null), models.register()).verdict).toBe("violation");
  expect(checkLinearizable(readsDuringAWrite(1), models.register()).verdict).toBe("linearizable");
});

/** Ann's write is slow to reach B and C. A answers Ben's first read first, and his second read last. */
function bensTwoReads(readQuorum: number): readonly Operation[] {
  const protocol = quorumStore({
    replicas: 3,
    writeQuorum: 3,
    readQuorum,
    readRepair: false,
    retryMs: Infinity,
    pauseMs: [10, 10],
    clients: { Ann: [{ kind: "write", value: "lamp" }], Ben: [{ kind: "read" }, { kind: "read" }] },
  });
  const slow = { latencyMs: 500 };
  const links = { "Ann->A": { latencyMs: 1 }, "Ann->B": slow, "Ann->C": slow, "Ben->A": { latencyMs: 2 } };
  const faults = [delay({ from: "Ben", to: "A", nth: 2, byMs: 50 })];
  return simulate({ protocol, network: { latencyMs: 5, links }, faults, untilMs: 1000 }).history;
}

test("11: with W = N and R = 1, one reader can go back from the new value to the old one", () => {
  expect(checkSequential(bensTwoReads(1), models.register()).verdict).toBe("violation");
  expect(checkLinearizable(bensTwoReads(3), models.register()).verdict).toBe("linearizable");
});
