/**
 * No option turns a broken system into a plain pass. Each function that gives a verdict is asked for its options, and
 * each option gets every value of one pool: its own, those of sister functions, and those that end a run early. The
 * function must then find the bug, refuse the value or qualify its pass, unless `rightlyPass` gives a reason.
 */
import * as distlab from "distlab";
import type { Operation, Protocol } from "distlab";
import { describe, expect, test } from "vitest";

const { adversary, always, canAlwaysReach, crash, sometimes } = distlab;

type Account = { charges: number };
const chargedOnce = always<Account>("charged at most once", (world) => (world.state("B")?.charges ?? 0) <= 1);

/** A charges B, and does not save that it has. After a restart, it charges again. */
const protocol: Protocol<Account, null, "charge"> = {
  name: "forgetful",
  members: ["A", "B"],
  start(self, _saved, out) {
    if (self === "A") out.setTimer("charge", [10, 10]);
    return { charges: 0 };
  },
  onTimer: (_state, _timer, out) => out.send("B", null),
  onMessage: (state) => void (state.charges += 1),
  contract: {
    time: "asynchronous",
    failures: "recovery",
    spared: ["B"],
    links: { loss: false, duplication: false, reordering: true },
    safety: [chargedOnce],
    liveness: [],
    source: "",
  },
};
const system = { A: protocol, B: protocol };
const bounds = { crashes: { A: 1 }, restarts: { A: 1 } };
const restart = [crash("A", { atMs: 100, restartAtMs: 110 })];
const simulation = { protocol, faults: restart, untilMs: 1000 };
const { schedule } = distlab.shrinkRun(simulation)!;

/** Ann does not read her own write, while Bob does. Every consistency model forbids it. */
const history: Operation[] = [
  { client: "ann", operation: { kind: "write", value: 1 }, invoked: 0, returned: 10, result: null },
  { client: "ann", operation: { kind: "read" }, invoked: 20, returned: 30, result: null },
  { client: "bob", operation: { kind: "read" }, invoked: 20, returned: 30, result: 1 },
];

/** A server that never answers. */
const silent = () => ({ name: "silent", start: () => ({}), onMessage() {} });
const silentStore = { server: silent, view: () => ({ leads: null, compacted: 0, committed: [] }) };

const words = [
  "asynchronous",
  "synchronous",
  "as simulated",
  "any",
  "ordered",
  "persistent",
  "depth-first",
  "everything",
  "report",
  "steps",
  "memory",
  "stop",
  "recovery",
];
const values: Record<string, unknown> = {
  ...Object.fromEntries([0, 1, 2, 4, 50, 5000, -1, NaN, true, false, null, ...words].map((value) => [value, value])),
  "[]": [],
  "{}": {},
  "() => true": () => true,
  "() => false": () => false,
  "() => undefined": () => undefined,
  "() => sentence": () => "it is wrong",
  "() => faults": () => restart,
  "async () => false": async () => false,
  protocol,
  simulation: () => simulation,
  nodes: ["A", "B"],
  seeds: [1, 2, 3],
  "seed of a lab": distlab.judgeStore(silentStore, { shrink: false }).failure!.seed,
  guards: ["save"],
  assumptions: ["saves"],
  bounds,
  "crash count": { crashes: 1 },
  "list of faults": restart,
  "one fault": restart[0],
  "adversary()": adversary(),
  adversary,
  contract: protocol.contract,
  network: { latencyMs: 5 },
  limits: { states: 2 },
  stall: { afterMs: 200, withinMs: 200 },
  schedule,
  clients: { *ann() {} },
  "one property": chargedOnce,
  always: [chargedOnce],
  sometimes: [sometimes<Account>("refunded", (world) => world.state("B")?.charges === -1)],
  canAlwaysReach: [canAlwaysReach<Account>("charged once", (world) => world.state("B")?.charges === 1)],
};

/** Whether the verdict is a plain pass when these options are added. */
type Passes = (options: object) => boolean | Promise<boolean>;

const isPlain = ({ holds, remarks = [] }: { holds: boolean; remarks?: readonly string[] }): boolean =>
  holds && remarks.length === 0;
const readsAsPass = (report: object): boolean => !/^\s*[!?✗] |violated|never reached|not judged/m.test(String(report));
const isAccepted = ({ verdict }: { verdict: string }): boolean => verdict !== "violation" && verdict !== "unknown";
const seeds = (run: object, options: object = {}): boolean =>
  isPlain(
    distlab.checkSeeds({
      seeds: 20,
      failuresMax: 1,
      shrink: false,
      run: () => ({ ...simulation, ...run }),
      ...options,
    }),
  );
const charges = ({ B }: { B: Account }): number => B.charges;
const endsRight = (faults: object, options: object): boolean =>
  String(distlab.endings(system, faults, charges, options).values) === "1";

const subjects: Record<string, Passes> = {
  simulate: (options) => readsAsPass(distlab.simulate({ ...simulation, properties: [chargedOnce], ...options })),
  checkSeeds: (options) => seeds({}, options),
  "checkSeeds run": (options) => seeds(options),
  "checkSeeds faults": (options) => seeds({ faults: { ...bounds, ...options } }),
  adversary: (options) => seeds({ faults: adversary(options) }),
  "adversary contract": (contract) => seeds({ faults: adversary({ contract }) }),
  shrinkRun: (options) => distlab.shrinkRun(simulation, options) === undefined,
  playSchedule: (options) =>
    String(distlab.playSchedule({ ...simulation, ...options }, schedule)).endsWith("Nothing went wrong."),
  explore: (options) => isPlain(distlab.explore({ protocol, faults: bounds, ...options })),
  "explore faults": (options) => isPlain(distlab.explore({ protocol, faults: { ...bounds, ...options } })),
  "explore limits": (limits) => isPlain(distlab.explore({ protocol, faults: bounds, limits })),
  checkContract: (options) => readsAsPass(distlab.checkContract(protocol, { switchOff: [], ...options })),
  "checkContract bounds": (most) => readsAsPass(distlab.checkContract(protocol, { switchOff: [], bounds: most })),
  knockOut: (options) => readsAsPass(distlab.knockOut({ protocol, faults: bounds, ...options })),
  crashEverywhere: (options) => isPlain(distlab.crashEverywhere(system, "A", charges, options)),
  endings: (options) => endsRight(bounds, options),
  "endings faults": (options) => endsRight({ ...bounds, ...options }, {}),
  judgeStore: (options) => distlab.judgeStore(silentStore, { shrink: false, ...options }).passed,
  judgeDesign: (options) => {
    const scenes = [{ title: "Overload", seconds: 3, requests: { view: { perSecond: 200 } } }];
    const design = { parts: { machine: { size: "small" } } } as const;
    return distlab.judgeDesign({ budget: 100, minInTime: 0.9, scenes }, design, options).passed;
  },
  judgeChallenge: (options) => distlab.judgeChallenge("unique-ids", silent, { shrink: false, ...options }).passed,
  checkLinearizable: (options) => isAccepted(distlab.checkLinearizable(history, undefined, options)),
  checkSequential: (options) => isAccepted(distlab.checkSequential(history, undefined, options)),
  checkCausal: (options) => isAccepted(distlab.checkCausal(history, options)),
  checkSession: (options) => isAccepted(distlab.checkSession(history, "read your writes", options)),
  checkConvergence: (options) => isAccepted(distlab.checkConvergence(history, options)),
};

/** The bug needs a crash, a restart and two timers. These values ask for fewer. */
const none = "0, false, [], {}";
const tooFew = { faults: "0, NaN, false, null, {}, crash count", firings: "1" };
/** The caller has replaced the invariant, and these functions report only failures. */
const noInvariant = { properties: "[], sometimes, canAlwaysReach" };

/** The values that rightly remove the bug, by subject and option. */
const rightlyPass: Record<string, Record<string, string>> = {
  // One run with random faults may miss the bug, and one without properties claims nothing.
  simulate: { faults: "[], {}, bounds, crash count, adversary()", properties: "[]" },
  "checkSeeds run": { faults: "[], {}, crash count" },
  "checkSeeds faults": { crashes: none, restarts: none },
  // The faults end before the first charge, or A never crashes.
  adversary: { untilMs: "1, 2, 4", spared: "nodes" },
  "adversary contract": { spared: "nodes" },
  shrinkRun: noInvariant,
  playSchedule: noInvariant,
  explore: tooFew,
  "explore faults": { crashes: none, restarts: none },
  checkContract: { firings: "1" },
  "checkContract bounds": { crashes: "0" },
  knockOut: tooFew,
  // The caller accepts two charges.
  crashEverywhere: { expected: "2, adversary" },
  endings: { firings: "1" },
  "endings faults": { crashes: none },
};

/** A function lists its options when it refuses an unknown one. */
async function optionsOf(passes: Passes): Promise<string[]> {
  const refusal = await (async () => passes({ zzzzzzzzzzzz: 1 }))().catch(String);
  expect(refusal).toContain("use one of ");
  return String(refusal).split("use one of ")[1]!.split(", ");
}

test("every function that is named for a verdict is a subject", () => {
  // `check` is tested by the wrong answers. The others take no options.
  const exempt = ["check", "checkSeedsWithin", "judgeRescue", "judgeTrace"];
  const named = Object.keys(distlab).filter((name) => /^(?:check|judge|explore)(?:[A-Z]|$)/.test(name));
  expect(named.filter((name) => !(name in subjects)).toSorted()).toEqual(exempt);
});

describe.each(Object.entries(subjects))("%s", (name, passes) => {
  test("finds the bug", async () => expect(await passes({})).toBe(false));

  test("gives no plain pass, whichever option is added", async () => {
    const passed: Record<string, string> = {};
    for (const option of await optionsOf(passes)) {
      const verdicts = new Map<string, boolean>();
      for (const [label, value] of Object.entries(values)) {
        try {
          verdicts.set(label, await passes({ [option]: value }));
        } catch {
          // A refusal is no pass.
        }
      }
      expect.soft(verdicts.size, `${option} accepts none of the values; add one for it`).toBeGreaterThan(0);
      const labels = [...verdicts.keys()].filter((label) => verdicts.get(label));
      if (labels.length > 0) passed[option] = labels.join(", ");
    }
    expect(passed).toEqual(rightlyPass[name] ?? {});
  });
});
