/** What the judge of designs states agrees with the runs of random briefs. */
import { expect, test } from "vitest";
import { createRandom, priceList, simulateService } from "distlab";
import type { ServiceDesign, ServiceFault, ServiceParts, ServiceScene } from "distlab";
import type { Span } from "../../../lib/load/recording";
import { recordService } from "../../../lib/load/simulate";
import { cached, sum } from "./support";
import { enqueue, fromReplica, judge, small } from "./judge-setup";

function randomCase(seed: number) {
  const random = createRandom(seed);
  const size = () => random.pick(["small", "small", "medium"] as const);
  const limits = () => random.pick([{}, {}, {}, { dropExpired: true }, { maxInFlight: 3 + random.index(20) }]);
  const replicas = random.index(3);
  const hasCache = random.chance(0.3);
  const hasQueue = random.chance(0.25);
  const parts: ServiceParts = {
    ...(random.chance(0.2)
      ? { machine: { size: size(), ...limits() } }
      : {
          web: { size: size(), count: 1 + random.index(3), ...limits() },
          db: {
            size: size(),
            replicas,
            shards: 1 + random.index(2),
            writeQuorum: 1 + random.index(replicas + 1),
            ...limits(),
          },
        }),
    ...(hasCache && { cache: small }),
    ...(hasQueue && { queue: {}, workers: small }),
    zones: 1 + random.index(3),
  };
  const faults = Array.from({ length: random.index(3) }, (): ServiceFault => ({
    kind: random.pick(["crash", "crash", "pause", "slow", "break"]),
    what: random.pick(["db", "db", "web", "cache", "zone-1"]),
    atMs: [1000, 4000],
    forMs: random.between(500, 4000),
  }));
  const scenario = {
    requests: {
      view: { perSecond: 20 + random.index(40), webMs: random.pick([2, 10, 30]), processMs: 0 },
      save: { perSecond: 3 + random.index(12), webMs: 5, writes: true, processMs: random.pick([0, 0, 0, 150]) },
    },
    readMs: random.pick([4, 15, 40]),
    writeMs: random.pick([10, 30]),
    withinMs: random.pick([200, 1000, 3000]),
    seconds: 10,
    warmUpSeconds: 2,
    faults,
  } satisfies ServiceScene;
  const design: ServiceDesign = {
    parts,
    ...(random.chance(0.3) && { view: fromReplica }),
    ...(hasCache && { view: cached().view }),
    ...(hasQueue && { save: enqueue }),
  };
  return { design, scene: scenario };
}

/** A run's requests, from which the claims are recomputed without the counters that the judge reads. */
function observe({ design, scene: scenario }: ReturnType<typeof randomCase>) {
  const { result, users, writes } = recordService(design, scenario);
  const spans = users.flatMap(({ request, tries }) => {
    const { webMs, processMs } = scenario.requests[request as "view" | "save"];
    const work: Record<string, number> = {
      web: webMs,
      process: processMs,
      "db.read": scenario.readMs,
      "db.write": scenario.writeMs,
    };
    return tries
      .flatMap((one) => [...one.spans, ...one.jobSpans])
      .map((span) => ({ ...span, request, workMs: work[span.name] ?? 0 }));
  });
  const named = (name: string) => {
    const part = /database/i.test(name) ? "db" : /machine|web|cache|worker/.exec(name.toLowerCase())![0];
    const machine = result.machines.find(({ id }) => id === part || id === `${part}-${/\d+/.exec(name)?.[0] ?? 1}`)!;
    return {
      ...machine,
      cores: priceList.sizes[machine.size!].cores,
      spans: spans.filter((span) => span.machine === machine.id),
    };
  };
  return { design, scene: scenario, result, writes, spans, named };
}

const numberOf = (text: string): number => Number(text.replaceAll(",", ""));
const isIn = (second: string, ms = Infinity): boolean => Math.floor(ms / 1000) === Number(second);
const queuedMs = ({ arrivedMs, begunMs, endedMs }: Span): number => Math.min(begunMs, endedMs) - arrivedMs;
const machine = String.raw`(the (?:machine|database|worker|\w+ server)|\w+ server \d)`;
const moment = String.raw`at (\d+) s(?:, with [^,]+ down,)? ${machine}`;

/** Each kind of claim, and whether a run bears it out. */
const claims: Record<string, (run: ReturnType<typeof observe>, ...words: string[]) => boolean> = {
  [String.raw`${moment} got (\S+) calls per second but could handle only ([\d.]*\d)`](
    { named, writes, scene: scenario },
    second,
    name,
    calls,
    capacity,
  ) {
    const { id, part, cores, spans, state } = named(name);
    if (numberOf(calls) <= numberOf(capacity)) return false;
    if (part !== "db") {
      // On a machine that runs handlers, a call is a request with all its local work, or comes from a worker.
      const done = spans.filter(({ outcome }) => outcome === "ok");
      const perSecond = (count: number) => (1000 * cores * count) / sum(done.map(({ workMs }) => workMs));
      const requests = done.filter((span) => span.name === "web").length;
      const fromWorkers = done.filter((span) => span.name === "db.write" && named(name).callsFrom.workers).length;
      return Math.abs(perSecond(requests + fromWorkers) / numberOf(capacity) - 1) < 0.01;
    }
    const work = [
      ...spans.filter(({ arrivedMs }) => isIn(second, arrivedMs)).map(({ workMs }) => workMs),
      ...writes
        .filter(({ primary, receivedMs }) => primary !== id && isIn(second, receivedMs[id]))
        .map(() => scenario.writeMs / 2),
    ];
    const expected = (1000 * cores * work.length) / sum(work) / (state[Number(second)] === "slow" ? 4 : 1);
    return work.length === numberOf(calls) && Math.abs(expected / numberOf(capacity) - 1) < 0.01;
  },
  [String.raw`only ([\d.]*\d)[^.]*\. Its queue grew to (\S+) calls, or (\S+) (m?s) of work`]: (
    _,
    capacity,
    calls,
    time,
    unit,
  ) => Math.abs(numberOf(calls) / numberOf(capacity) / (numberOf(time) / (unit === "s" ? 1 : 1000)) - 1) < 0.02,
  [String.raw`${moment} was \d+% busy and work queued`]: ({ named }, second, name) =>
    named(name).spans.some((span) => isIn(second, span.begunMs) && (span.name === "job" || queuedMs(span) > 0)),
  [String.raw`for (\d+) (\w+) requests?, the longest step was the request's own work`]: (
    { spans, scene: scenario },
    users,
    kind,
  ) =>
    spans.filter(
      (span) => span.request === kind && span.endedMs - span.begunMs > Math.max(queuedMs(span), scenario.withinMs / 10),
    ).length >= Number(users),
  [String.raw`${machine} \([^)]+\) rejected (\S+) call`]: ({ named, scene: scenario }, name, calls) =>
    named(name).spans.filter(
      ({ outcome, endedMs }) => ["rejected", "expired"].includes(outcome) && endedMs < 1000 * scenario.seconds,
    ).length === numberOf(calls),
  "reads went to a replica that was behind": ({ spans, writes }) =>
    spans.some(
      ({ name, machine: id, endedMs }) =>
        name === "db.read" && writes.some(({ storedMs, appliedMs }) => storedMs < endedMs && appliedMs[id]! > endedMs),
    ),
  "a replica took over that had not received": ({ writes }) =>
    writes.some(({ user, receivedMs }) => user?.isLost && Object.keys(receivedMs).length === 1),
  [String.raw`(?:paused|as slow|reject all work)[,.].*? (view|save) requests were answered`](
    { design, scene: scenario, result },
    kind,
  ) {
    const faults = scenario.faults.map((fault) => (fault.kind === "crash" ? fault : { ...fault, forMs: 0 }));
    return simulateService(design, { ...scenario, faults }).requests[kind]!.inTime >= result.requests[kind]!.inTime;
  },
};

test("the capacities and causes that it states agree with the runs of random briefs", () => {
  const tested = new Set<string>();
  for (let seed = 1; seed <= 120; seed++) {
    const given = randomCase(seed);
    const verdict = judge(given.design, { ...given.scene, minInTime: 0.9 });
    if (!verdict.cause) continue;
    const sentence = verdict.sentence.replaceAll(/in the first second/gi, "at 0 s");
    const run = observe(given);
    expect(sentence).not.toMatch(/NaN|undefined|∞|–/);
    for (const [pattern, holds] of Object.entries(claims))
      for (const [claim, ...words] of sentence.matchAll(new RegExp(pattern, "gi"))) {
        tested.add(pattern);
        expect.soft(holds(run, ...words), `seed ${seed}: "${claim}" in "${sentence}"`).toBe(true);
      }
  }
  expect(tested).toEqual(new Set(Object.keys(claims)));
});
