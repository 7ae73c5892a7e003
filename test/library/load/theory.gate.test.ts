/**
 * The model of a service against queueing theory (Kleinrock, "Queueing systems", volume 1, chapter 3), Che's
 * approximation of an LRU cache, and the retry storm of chapter 04. The tolerance is 3%.
 */
import { describe, expect, test } from "vitest";
import { priceList, simulateService } from "distlab";
import type { ServiceParts, ServiceScene } from "distlab";
import { cached, machineOf, sum } from "./support";

const error = (measured: number | null, expected: number) => Math.abs(measured! / expected - 1);

/** 400,000 reads of 1 ms, by patient users. */
function reads(perMs: number, db: NonNullable<ServiceParts["db"]>) {
  const requests = { view: { perSecond: 1000 * perMs, webMs: 0 } };
  const scenario = { requests, seconds: Math.round(400 / perMs), readMs: 1, tries: 1, warmUpSeconds: 0 };
  return simulateService({ parts: { web: { size: "small" }, db } }, scenario).requests["view"]!;
}

test.each([0.5, 0.7])("M/M/1 at a load of %f: the mean, the median and p99", (load) => {
  const { meanMs, medianMs, p99Ms } = reads(load, { size: "small" });
  expect(error(meanMs, 1 / (1 - load))).toBeLessThan(0.03);
  expect(error(medianMs, Math.log(2) / (1 - load))).toBeLessThan(0.03);
  expect(error(p99Ms, Math.log(100) / (1 - load))).toBeLessThan(0.03);
});

test("eight cores that share a line follow Erlang C", () => {
  const [cores, offered] = [8, 6.8];
  let blocked = 1;
  for (let core = 1; core <= cores; core++) blocked = (offered * blocked) / (core + offered * blocked);
  const waits = blocked / (1 - (offered / cores) * (1 - blocked));
  expect(error(reads(offered, { size: "huge" }).meanMs, 1 + waits / (cores - offered))).toBeLessThan(0.03);
});

test.each([0.9, 1.2])("M/M/1/10 at a load of %f: the share refused", (load) => {
  const { refused, users } = reads(load, { size: "small", maxInFlight: 10 });
  expect(error(refused / users, ((1 - load) * load ** 10) / (1 - load ** 11))).toBeLessThan(0.03);
});

test.each(["small", "medium"] as const)("a %s cache has the hit rate of Che's approximation", (size) => {
  const weights = Array.from({ length: 20_000 }, (_, rank) => 1 / (rank + 1));
  const isCached = (time: number) => weights.map((weight) => 1 - Math.exp(-weight * time));
  let [low, high] = [0, 10_000];
  while (high - low > 0.01) {
    const middle = (low + high) / 2;
    if (sum(isCached(middle)) > priceList.sizes[size].cacheEntries) high = middle;
    else low = middle;
  }
  const expected = sum(isCached(low).map((chance, rank) => chance * weights[rank]!)) / sum(weights);
  const result = simulateService(
    { parts: { machine: { size: "huge" }, cache: { size } }, ...cached() },
    { requests: { view: { perSecond: 1000, webMs: 1 } }, items: 20_000, seconds: 50 },
  );
  const { hits, misses } = machineOf(result, "cache-1").cache!;
  expect(error(sum(hits) / (sum(hits) + sum(misses)), expected)).toBeLessThan(0.03);
});

describe("800 requests a second, a capacity of 1,000, and a stall from second 10", () => {
  function stall(limits: object, { tries = 4, forMs = 5000, seconds = 30 } = {}) {
    const faults = [{ kind: "pause", what: "db", atMs: 10_000, forMs }] as const;
    const scenario: ServiceScene = {
      requests: { view: { perSecond: 800, webMs: 1 } },
      readMs: 4,
      tries,
      seconds,
      faults,
    };
    const result = simulateService({ parts: { web: { size: "huge" }, db: { size: "large", ...limits } } }, scenario);
    return { ...result.requests["view"]!.bySecond, waiting: machineOf(result, "db-1").waiting };
  }

  test("the storm outlives its cause, with four tries per user, and its line stops at the limit of places", () => {
    const { answers, tries, waiting } = stall({}, { seconds: 45 });
    expect(sum(answers.slice(11))).toBe(0);
    expect(error(sum(tries.slice(-20)) / 20, 3200)).toBeLessThan(0.03);
    expect(Math.max(...waiting)).toBeGreaterThan(49_000);
    expect(Math.max(...waiting)).toBeLessThanOrEqual(50_000);
  });

  test.each([{ maxInFlight: 800 }, { dropExpired: true }])("%o ends it within two seconds", (cure) => {
    expect(Math.min(...stall(cure).answers.slice(16))).toBeGreaterThan(700);
  });

  test("a limit of more than a timeout's work does not, and nor does a single retry", () => {
    expect(stall({ maxInFlight: 2000 }).answers.at(-1)).toBe(0);
    expect(stall({}, { tries: 2 }).answers.at(-1)).toBe(0);
  });

  test("there is none after half a second's stall, or without retries", () => {
    expect(stall({}, { forMs: 500 }).answers.at(-1)).toBeGreaterThan(700);
    expect(stall({}, { tries: 1, seconds: 40 }).answers.at(-1)).toBeGreaterThan(700);
  });
});
