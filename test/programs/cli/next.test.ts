/** `next` and a bare `hint` follow the learner through the real course. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

/** @param results for each exercise that was checked, the oldest first: its best score, and its stage */
function learner(results: Record<string, readonly [best: number, stage?: number]> = {}) {
  const home = mkdtempSync(join(tmpdir(), "distlab-next-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const records = Object.entries(results).map(([id, [best, stage]], index) => {
    return [id, { best, stage, last: { at: new Date(2020, 0, 1 + index).toISOString(), result: { checks: [] } } }];
  });
  mkdirSync(join(home, ".distlab"));
  writeFileSync(join(home, ".distlab/exercises.json"), JSON.stringify(Object.fromEntries(records)));
  const env = { ...process.env, DISTLAB_HOME: home, NO_COLOR: "1" };
  return (...args: string[]) =>
    execFileSync(process.execPath, ["app/bin/distlab.mjs", ...args], { env, encoding: "utf8", stdio: "pipe" });
}

test("next 13 says what to read and for how long, and the choice holds for next and hint", () => {
  const type = learner({ "07-clocks/lamport": [1] });
  const shown = type("next", "13");
  expect(shown).toMatch(/about \d+ min\n[^]*read +chapter 13, .*\d+ min[^]*check 13-paxos\/acceptor/);
  expect(type("next")).toBe(shown);
  expect(type("hint")).toMatch(/^13-paxos\/acceptor\nHint/);
  expect(() => type("next", "99")).toThrow('there is no chapter "99"');
}, 60_000);

test("after a chapter's exercises come its problems, its lab and the next chapter", () => {
  const type = learner({ "15-raft-log/append-entries": [12], "15-raft-log/advance-commit": [11] });
  expect(type("next")).toMatch(/solve +\w[^]*build +A store, stages 3 to 6[^]*read +chapter 16/);
}, 60_000);

test(
  "next returns to the path from a deeper exercise and from an offered stage, while hint stays with the work",
  { tags: "release", timeout: 60_000 },
  () => {
    const type = learner({ "13-paxos/learner": [1] });
    expect(type("next")).toContain("check 13-paxos/acceptor");
    expect(type("hint")).toMatch(/^13-paxos\/learner\n/);
    const builder = learner({ "07-clocks/lamport": [10], "24-build-a-store/store": [10, 2] });
    expect(builder("next")).toContain("check 07-clocks/vector-clock");
  },
);
