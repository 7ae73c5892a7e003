/**
 * Same options, same seed, same trace: byte for byte, on every machine and Node version. The hashes of 200 runs are
 * committed. `UPDATE_TRACES=1` writes them anew, which is a change to review: every chapter's figures change with it.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hashOf, runs } from "./same-trace-setup";

const path = join(import.meta.dirname, "same-trace.json");

test("200 random simulations have the committed traces", () => {
  const hashes = runs().map(hashOf);
  if (process.env["UPDATE_TRACES"] === "1") writeFileSync(path, `${JSON.stringify(hashes, undefined, 2)}\n`);
  expect(hashes).toEqual(JSON.parse(readFileSync(path, "utf8")));
});

test("the simulations have everything in them that a trace can tell", () => {
  const kinds = new Set(runs().flatMap(({ trace }) => trace.events.map(({ kind }) => kind)));
  const told =
    "complete condition corrupt crash cut deliver duplicate fail heal invoke lose pause resume save send start timer";
  expect([...kinds].toSorted().join(" ")).toBe(told);
  const losses = new Set(
    runs().flatMap(({ trace }) => trace.events.flatMap((event) => ("why" in event ? event.why : []))),
  );
  expect([...losses].toSorted()).toEqual(["cut", "down", "drop", "loss"]);
});

test("events are in the order of their times", () => {
  for (const { trace, endedAtMs } of runs()) {
    const times = [0, ...trace.events.map(({ at }) => at), endedAtMs];
    expect(times.findIndex((time, place) => time < (times[place - 1] ?? 0))).toBe(-1);
  }
});

test("every copy of a message is delivered or lost once, or on its way at the end", () => {
  for (const { counts } of runs()) {
    expect(counts.delivered + counts.lost).toBeLessThanOrEqual(counts.sent + counts.duplicated);
  }
  const quiet = runs().filter(({ why }) => why === "quiet");
  for (const { counts } of quiet) expect(counts.delivered + counts.lost).toBe(counts.sent + counts.duplicated);
});
