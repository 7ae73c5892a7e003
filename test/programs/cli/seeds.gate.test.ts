/** The built command line under many seeds, on threads. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkSeeds, brokenProtocols, swarm } from "distlab";
import { expect, onTestFinished, test } from "vitest";
import { env, main } from "./built";

function type(text: string, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "distlab-seeds-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "check.ts");
  writeFileSync(file, text);
  const { status, stdout, stderr } = spawnSync(process.execPath, [main, "seeds", file, "--no-types", ...flags], {
    env,
    encoding: "utf8",
  });
  return { status, stdout, stderr: stderr.replaceAll(file, "check.ts") };
}

const check = (name: string): string => `
import { brokenProtocols, swarm } from "distlab";
const { protocol, property }: { protocol: any; property: any } = brokenProtocols.find(({ name }) => name === "${name}")!;
export default {
  properties: [property],
  run: (seed: number) => ({ protocol, untilMs: 1000, ...swarm(seed, { nodes: ["A", "B", "C"] }) }),
};
`;

test("two threads report what one process does", () => {
  const { protocol, property } = brokenProtocols.find(({ name }) => name === "second vote")!;
  const report = checkSeeds({
    seeds: 60,
    properties: [property],
    run: (seed) => ({ protocol, untilMs: 1000, ...swarm(seed, { nodes: ["A", "B", "C"] }) }),
  });
  expect(type(check("second vote"), "--seeds", "60", "--jobs", "2")).toEqual({
    status: 1,
    stdout: expect.stringContaining(`${report}\n\n${report.replay}\n\nThis seed again: npx distlab seeds `),
    stderr: "",
  });
});

test("only the first busy seed goes on, also if threads meet it late", () => {
  const file = `
import { crash, raftElection } from "distlab";
const protocol = raftElection({ members: 3 });
const stops = ["A", "B", "C"].map((node) => crash(node, { atMs: 2000 }));
export default { run: (seed: number) => ({ protocol, faults: seed < 18 ? stops : [] }) };
`;
  const { status, stdout } = type(file, "--seeds", "40", "--jobs", "2");
  expect(status).toBe(0);
  expect(stdout).toMatch(/^40 of 40 seeds passed\n {2}40 runs of up to 10 s and 1 of 10 min, 24 still busy/);
});

test("--json has the documented shape, and seeds that pass are a success", () => {
  const right = `
import { raftElection } from "distlab";
export default { run: () => ({ protocol: raftElection({ members: 3 }), untilMs: 500 }) };
`;
  const { status, stdout } = type(right, "--seeds", "5", "--from", "10", "--json");
  const { events, ...rest } = JSON.parse(stdout) as { readonly events: number };
  expect(status).toBe(0);
  expect(events).toBeGreaterThan(5);
  expect(rest).toEqual({
    holds: true,
    total: 5,
    passed: 5,
    failing: [],
    bounds: expect.objectContaining({ first: { runs: 5, longestMs: 500 }, busyRuns: 5 }),
    replay: "",
    happened: { "a leader is elected": 5 },
  });
});

test("a file that is wrong is told in one line", () => {
  expect(type("export default 1;")).toMatchObject({
    status: 1,
    stderr:
      "error: check.ts: its default export has no protocol and no function run; write export default { protocol, properties, faults }\n",
  });
  expect(type("const = 1;").stderr).toMatch(/^error: check\.ts: Expected identifier but found "=" \(line 1\)\n$/);
});

test("a number of seeds that is none is refused", () => {
  const { status, stderr } = type("", "--seeds", "0");
  expect({ status, stderr }).toMatchObject({ status: 2 });
  expect(stderr).toContain("It must be a whole number from 1 to 10000000.");
});

test("--adversary injects the kinds of fault that the file allows, more often than its bounds", () => {
  const counter = (faults: string): string => `
import { always } from "distlab";
const protocol = {
  name: "boots",
  start(_self: string, saved: number | null, out: any) {
    out.save((saved ?? 0) + 1);
    return { boots: (saved ?? 0) + 1 };
  },
  onMessage() {},
};
const properties = [always<any>("A boots at most twice", (world) => (world.state("A")?.boots ?? 0) <= 2)];
export default { protocol, nodes: 2, properties, faults: ${faults} };
`;
  const fails = (faults: string, ...flags: string[]) =>
    JSON.parse(type(counter(faults), "--seeds", "20", "--jobs", "1", "--json", ...flags).stdout).passed < 20;
  expect(fails("{ crashes: 1, restarts: 1 }")).toBe(false);
  expect(fails("{ crashes: 1, restarts: 1 }", "--adversary")).toBe(true);
  expect(fails("{ crashes: { B: 1 }, restarts: 1 }", "--adversary")).toBe(false);
});

/** A holder must give up its lease before the server's 30 s end. It counts 25 s from its start, or from the grant. */
const lease = (countsFrom: "start" | "grant"): string => `
import { always } from "distlab";
const server = {
  name: "server",
  start(_self: string, _saved: null, out: any) {
    out.send("holder", { kind: "Grant" });
    out.setTimer("expire", [30_000, 30_000]);
    return { hasExpired: false };
  },
  onMessage() {},
  onTimer(state: any) { state.hasExpired = true; },
};
const holder = {
  name: "holder",
  start(_self: string, _saved: null, out: any) {
    if (${countsFrom === "start"}) out.setTimer("end", [25_000, 25_000]);
    return { phase: "waits" };
  },
  onMessage(state: any, _grant: unknown, _from: string, out: any) {
    if (state.phase !== "waits") return;
    state.phase = "holds";
    if (${countsFrom === "grant"}) out.setTimer("end", [25_000, 25_000]);
  },
  onTimer(state: any) { state.phase = "ended"; },
};
const inTime = always<any>("in time", (world) => !world.state("server").hasExpired || world.state("holder").phase !== "holds");
export default { protocol: { server, holder }, properties: [inTime], time: "synchronous", network: "persistent" };
`;

test.each([[[]], [["--adversary"]]])(
  "in synchronous time, a persistent network makes messages late, but no timer (%j)",
  (flags: string[]) => {
    const reportOf = (text: string) =>
      JSON.parse(type(text, "--seeds", "50", "--jobs", "1", "--json", ...flags).stdout);
    expect(reportOf(lease("grant")).failing[0]).toMatchObject({ property: "in time" });
    expect(reportOf(lease("start")).holds).toBe(true);
  },
);
