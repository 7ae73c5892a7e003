/** The judge of chapter 24 catches each kind of wrong store, and says why. Its wrong answers are in test/mutants. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { judgeStore, simulate, storeClient } from "distlab";
import type { StoredFailure } from "../../../lib/course/labs/judge/report";
import { replayFailure } from "../../../lib/course/labs/judge/stage";
import { judgeStoreStage, storeLab } from "../../../lib/course/labs/store/judge-stage";
import type { AnyProtocol, Store, StoreConfig, StoreRequest } from "distlab";
import { systemOf } from "../../../lib/course/labs/store/system";
import { id, root, solutionText, storeFrom } from "./stores";

const solution = solutionText();
const systemsOf = (store: Store) => (config: StoreConfig) => systemOf(store, config);
const judged = (stage: number, ...changes: (readonly [string, string])[]) =>
  judgeStoreStage(systemsOf(storeFrom(solution, ...changes)), stage, { shrink: false });
const replayedInStage4 = (systems: ReturnType<typeof systemsOf>, kept: StoredFailure) =>
  replayFailure(storeLab.stages[3]!, storeLab.prepare(systems), kept);
const committed = "state.log.slice(0, state.commit - state.snapshot.index).map((entry) => entry.command)";

test.each([
  [1, "the store makes progress within the deadline"],
  [2, "the answers are linearizable"],
  [3, expect.stringMatching(/^one /)],
  [4, "what is saved fits on the disk"],
  [5, "reads write nothing"],
])("the solution of stage %i does not pass the next stage", (stage, rule) => {
  const report = judgeStoreStage(systemsOf(storeFrom(solutionText(stage))), stage + 1, { shrink: false });
  expect(report).toMatchObject({ passed: false, rule });
});

test("a pass says what was tried, and is the same twice", () => {
  const store = storeFrom(solutionText(1));
  const text = String(judgeStore(store, { stage: 1 }));
  expect(text).toMatch(/^✓ Stage 1. One server: no mistake found in 39 simulated runs .* tiny cluster/);
  expect(String(judgeStore(store, { stage: 1 }))).toBe(text);
});

test("a store that reads its clock skips the exhaustive search, with a remark", () => {
  const store = storeFrom(solutionText(1), [
    "execute(state.machine, command);",
    "void out.localTime; execute(state.machine, command);",
  ]);
  expect(String(judgeStore(store, { stage: 1 }))).toMatch(/^✓.*skipped, because this store reads its clock$/);
});

describe("gets a verdict in words", () => {
  test.each([
    [
      "a flood",
      2,
      ["advanceCommit(state, out);\n  progress", "sendHeartbeats(state, out);\n  progress"],
      /send more than 5000 messages.* Append/,
    ],
    ["a timer without delay", 2, ["[50, 50]", "[0, 0]"], /more than 5000 .* within one second/],
    ["a view without a field", 2, ["compacted: state.snapshot.index,", ""], /view has compacted: undefined/],
    ["a view of entries instead of commands", 2, [".map((entry) => entry.command)", ""], /neither null nor a command/],
    ["a view that hides the log", 3, [committed, "[]"], /was acknowledged, but no server shows it/],
    [
      "a view that calls the log a snapshot",
      2,
      ["compacted: state.snapshot.index", "compacted: state.commit"],
      /no snapshot is due/,
    ],
    ["a log without end", 2, [committed, "Array(6000).fill(null)"], /grows without end/],
    ["a leader that does not last", 2, ["[50, 50]", "[200, 200]"], /the leader changes without a fault/],
    [
      "a vote that counts twice",
      2,
      ["hasMajority(state, (peer) => state.votes.includes(peer))", "(state.votes.length >= state.peers.length / 2)"],
      /reaches only/,
    ],
    ["too many heartbeats", 6, ["[50, 50]", "[5, 5]"], /messages \(\d+ Append.*the budget is/],
  ] as const)("%s", (_name, stage, change, sentence) => {
    expect(judged(stage, change).sentence).toMatch(sentence);
  });
});

test("a failure is shrunk, comes back by its seed, and is kept until the store is repaired", () => {
  const forgetful = systemsOf(storeFrom(solution, ["out.save({ term, votedFor,", "out.save({ term, votedFor: null,"]));
  const report = judgeStoreStage(forgetful, 4);
  expect(report.rule).toBe("one leader per epoch");
  expect(report.run!.size).toBeLessThanOrEqual(10);
  expect(judgeStoreStage(forgetful, 4, { seed: report.seed!, shrink: false }).passed).toBe(false);
  const kept = JSON.parse(JSON.stringify(report.kept));
  expect(replayedInStage4(forgetful, kept)?.run?.lines).toEqual(report.run!.lines);
  expect(replayedInStage4(systemsOf(storeFrom(solution)), kept)).toBeUndefined();
});

test("redirects to a silent server do not keep the client from the one that answers", () => {
  const answering = (answer: object | null): AnyProtocol => ({
    name: "server",
    start: () => ({}),
    onMessage: (_state, request, from, out) =>
      void (answer && out.send(from, { ...answer, seq: (request as StoreRequest).command.seq })),
  });
  const ann = storeClient({ servers: ["A", "B", "C"], operations: [{ kind: "get", key: "x" }] });
  const [A, B, C] = [
    answering(null),
    answering({ kind: "Redirect", leader: "A" }),
    answering({ kind: "Reply", value: "v" }),
  ];
  expect(simulate({ protocol: { A, B, C, ann } }).history).toMatchObject([{ result: "v" }]);
});

test("a server that sends and then saves as it starts is not crashed for ever, and blamed for the flood", () => {
  const text = readFileSync(join(root, "test/variants", id, "viewstamped.ts"), "utf8");
  expect(judgeStoreStage(systemsOf(storeFrom(text)), 5, { seed: 77_504, shrink: false }).passed).toBe(true);
});

test("wrong options are refused before anything runs", () => {
  const store = storeFrom(solution);
  expect(() => judgeStore(store, { stage: 7 })).toThrow(/stage is 7; .*from 1 to 6/);
  expect(() => judgeStore({ server: store.server } as never)).toThrow(/store.view/);
});

test("a seed of no judged stage is refused, and the other stages are marked as skipped", () => {
  const store = storeFrom(solution);
  expect(() => judgeStore(store, { seed: 42 })).toThrow(/seed is 42/);
  expect(() => judgeStore(store, { stage: 1, seed: 1201 })).toThrow(/seed is 1201/);
  expect(String(judgeStore(store, { stage: 2, seed: 1201 }))).toMatch(/^– Stage 1.*skipped.*\n✓ Stage 2/);
});

test.each([64, 256])("figure 8 is found in a store that sends %i entries at a time", (batch) => {
  const store = storeFrom(
    solution,
    ["entriesPerMessage = 4", `entriesPerMessage = ${batch}`],
    ["if (termAt(state, index) !== state.term) return;", ""],
  );
  expect(judgeStoreStage(systemsOf(store), 3, { seed: 1312, shrink: false }).rule).toBe("one command per position");
});

test("a store with long timeouts gets into every situation", () => {
  const { passed, sentence } = judged(3, ["[150, 300]", "[500, 1000]"]);
  expect([passed, sentence.includes("never got into")]).toEqual([true, false]);
});

test("the uncommitted log is drawn, and decides nothing", () => {
  const unsaved = ["if (entries.length > 0) save(state, out);", ""] as const;
  const { frames } = judgeStoreStage(systemsOf(storeFrom(solution, unsaved)), 4).evidence!.storyboard!;
  const restart = frames.find(
    ({ title, actions }) => title.includes("restarts") && actions[0]!.text.startsWith("loses"),
  );
  expect(restart!.cells).toHaveLength(3);
  expect(judged(2, ["uncommitted: state", "uncommitted: 7, other: state"]).passed).toBe(true);
});

test("a failing run that an earlier release stored is played again", () => {
  const read = (path: string): string => readFileSync(join(root, "test/formats/4/labs", path), "utf8");
  const [kept] = Object.values(JSON.parse(read(".distlab/exercises.json"))[id].kept);
  const report = replayedInStage4(systemsOf(storeFrom(read(`exercises/${id}.ts`))), kept as never);
  expect(report).toMatchObject({ passed: false, seed: 2402, evidence: { rule: "one command per position" } });
});

test("a storyboard says which links are cut", () => {
  const majority = "hasMajority(state, (peer) => state.votes.includes(peer))";
  const store = storeFrom(solution, [majority, "(state.votes.length >= state.peers.length / 2)"]);
  const { frames } = judgeStoreStage(systemsOf(store), 2).evidence!.storyboard!;
  expect(frames.map(({ links }) => links).join()).toMatch(/links cut: \w, \w ↔ \w, \w, \w/);
});

test("a voter that forgets its snapshot's term is found in a store that compacts late", () => {
  const store = storeFrom(solution, [
    "const lastTerm = termAt(state, last);",
    "const lastTerm = state.log.at(-1)?.term ?? 0;",
  ]);
  const late = (config: StoreConfig) => systemOf(store, { ...config, snapshotEvery: 3 * config.snapshotEvery });
  expect(judgeStoreStage(late, 5, { seed: 1513, shrink: false }).rule).toBe("one command per position");
});
