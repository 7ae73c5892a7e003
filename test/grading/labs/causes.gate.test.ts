/** A lab's story contains the cause of its failure, even when it is shortened to one screen. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, onTestFinished, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { root } from "./stores";

const [store, checkout, shards] = ["24-build-a-store/store", "26-a-checkout/checkout", "27-shards-that-move/shards"];

/** The report on the run of one seed, on one line. */
async function reportOn(id: string, source: string, only: string, seed: number): Promise<string> {
  const { checks } = await grading.checkFile({ root, id, source, only, seed, types: false, drawings: "none" });
  const { replay: _replay, ...failure } = checks.find(({ evidence }) => evidence)!;
  return grading.explainCheck(failure, { maxLines: 35 }).replaceAll(/\s+/g, " ");
}

function storyOf(id: string, name: string, seed: number): Promise<string> {
  const { source, caughtBy } = readMutant(root, id, name);
  return reportOn(id, source, caughtBy, seed);
}

test("a lost shard's story has the restart that lost it, and no other crash", async () => {
  const story = await storyOf(shards, "arrival-not-saved", 11303);
  expect(story).toMatch(/B gets drop from A.* A restarts after a crash[^"]*back at its last save; no longer holds/);
  expect(story).not.toMatch(/[BC] crashes/);
});

test("a story has the late message, and the step that overtook it", async () => {
  const story = await storyOf(shards, "late-ack-deletes-next-copy", 7205);
  const [, overtaking] = /cargo \{…\} → none[^{]*acts on a message from before step (\d+)/.exec(story)!;
  expect(story).toContain(` ${overtaking}. A`);
});

test.each([
  ["pulls-in-turn", 2401, /sends pull move="s1@1" \S+ to A.* At the end, A is down/],
  ["pulls-in-turn-backwards", 4400, /sends pull move="s4@1" \S+ to C.* At the end, C is down/],
])("the story of %s ends with the move that blocks the others", async (name, seed, ending) => {
  const story = await storyOf(shards, name, seed);
  expect(story).toMatch(ending);
  expect(story).not.toContain("has the timers");
});

test("an order that waits behind another ends with the row that both workers wait for", async () => {
  const story = await storyOf(checkout, "refunded-overwrites-paid", 137602);
  expect(story).toMatch(/stores pay\/ann-1: paid.* stores pay\/ann-1: refunded, overwriting paid/);
  expect(story).toMatch(
    /A, at the end: looks up pay\/ann-1 → refunded, \d+ times.* B, at the end: looks up pay\/ann-1 → refunded, \d+ times \(line \d+\) What happened: Bob/,
  );
  expect(story).toContain("Hint: A worker keeps looking up pay/ann-1");
});

test("an unfinished order ends with the worker that is down, and with the one that finds no work", async () =>
  expect(await storyOf(checkout, "dual-write", 11400)).toMatch(
    /A, at the end: is down \d+\. B, at the end: scans outbox\/ → nothing, \d+ times/,
  ));

test("a commit that writes nothing says so", async () =>
  expect(await storyOf(checkout, "second-cancel-too-late", 8503)).toContain(
    "fails to store fate/ann-2: cancelled, since `expect` does not match",
  ));

test("a story shows the send that a later step cites, and the value that changes deep in a state", async () => {
  const story = await storyOf(shards, "freeze-not-saved", 4301);
  const [, sending] = /C gets install from A, sent in step (\d+)/.exec(story)!;
  expect(story.split(/ (?=\d+\. )/).find((step) => step.startsWith(`${sending}. `))).toContain("sends install to C");
  expect(story).toContain("slots.s1.contents.applied.bob");
});

test("a pipe gets the story of the stage that is checked first once, and standard error gets it early", () => {
  const home = mkdtempSync(join(tmpdir(), "distlab-story-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const file = join(home, "checkout.ts");
  writeFileSync(file, readMutant(root, checkout, "no-outbox").source);
  const args = [join(root, "app/bin/distlab.mjs"), "check", checkout, "--file", file, "--stage", "3", "--no-types"];
  const env = { ...process.env, DISTLAB_HOME: home };
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, env, encoding: "utf8" });
  expect(stderr).toMatch(/✗ Stage 3: .* gets no answer\r?\nStage 3 was checked first/);
  for (const text of [stderr, stdout]) expect(text.match(/What happened:/g)).toHaveLength(1);
});

test("a stale read that bypassed the log gets a hint about that", async () => {
  const source = readFileSync(join(root, "solutions", `${store}.stage-3.ts`), "utf8").replace(
    /^ {2}propose\(state, command, out\);/m,
    `if (command.operation.kind === "get")
      return out.send(command.client, { kind: "Reply", seq: command.seq, value: state.machine.data[command.operation.key] ?? null });
    $&`,
  );
  const { caughtBy } = readMutant(root, store, "local-reads");
  expect(await reportOn(store, source, caughtBy, 2304)).toMatch(
    /Hint: . answered this read at once .* never entered the log/,
  );
});
