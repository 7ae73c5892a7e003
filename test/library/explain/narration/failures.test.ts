/** A ✗ of Raft, Paxos or two-phase commit opens narrated, names the rule that was broken, and blames no right step. */
import { bankTransfers, explore, failureNarrator, narrate, simulate, table, verdict } from "distlab";
import { playerModel } from "../../../../lib/draw/player/whole-model";
import { always, electionSafety, paxos, paxosHandlers, paxosPromisesOnly, paxosWith, playSchedule } from "distlab";
import { raft, raftElection, raftLogWith, raftSafety, raftUpTo, twoPhaseCommit, twoPhaseCommitWith } from "distlab";
import { endings, sequential, service, threePhaseCommit, withoutGuards } from "distlab";
import type { Traced } from "distlab";
import { expect, test } from "vitest";
import type { NarratedModel } from "../../../../lib/draw/narration/node-labels";
import { headlineOf } from "../../../../lib/draw/player/log";
import { answerRequest } from "../../../../lib/explain/what-if/requests";
import { schedule as figureEight } from "../../../../solutions/15-raft-log/figure-eight";
import { pictureAt } from "./transcript";

const stopsOf = (run: Traced) => narrate(run, failureNarrator(run)!).stops;
const restartOf = (node: string) => ({ faults: { crashes: { [node]: 1 }, restarts: { [node]: 1 } } });
const without = (guard: string) => ({ knockedOut: [guard] });

const rivals = { proposals: { A: "Ann", C: "Bob" }, tries: 1, learners: ["A", "C"] };
const ofPaxos = (options: object, build = paxos) =>
  explore({
    protocol: build(rivals),
    properties: paxos(rivals).contract!.safety,
    network: "ordered",
    within: paxosPromisesOnly({ A: ["A"], B: ["A", "C"], C: ["C"] }),
    ...options,
  }).counterexample!;
const ofElection = (options: object) =>
  explore({ protocol: raftElection({ members: 3 }), properties: [electionSafety], firings: 2, ...options })
    .counterexample!;
const cluster = { members: 3, firstLeader: "A", entriesPerMessage: 1 };
const ofRaft = (options: object, build = raft) =>
  explore({
    protocol: build(cluster),
    properties: raftSafety,
    network: "ordered",
    firings: 3,
    within: raftUpTo({ terms: 4, entries: 2, followers: ["C"] }),
    ...options,
  }).counterexample!;
const ofCommit = (options: object, build = twoPhaseCommit) =>
  explore({ protocol: build({ votes: "either" }), network: "persistent", ...options }).counterexample!;
const blocked = () => ofCommit({ faults: { crashes: { C: 1 } } });

const byMajority = raftLogWith({ isCommitted: (_entry, replicas) => replicas >= 2 });
const lostEntry = () => playSchedule({ protocol: byMajority(cluster), properties: raftSafety }, { moves: figureEight });
const hastyLearner = paxosWith({
  accepted: (state, message, from, out, config) =>
    paxosHandlers.accepted(state, message, from, out, { ...config, majority: 1 }),
});
const votesFirst = twoPhaseCommitWith({
  prepare(state, yes, out) {
    if (state.phase !== "working") return;
    state.phase = yes ? "prepared" : "abort";
    out.send("C", { kind: "Vote", yes });
    out.save({ record: state.phase });
  },
});

test.each<[string, () => Traced, RegExp]>([
  [
    "a forgetful acceptor",
    () => ofPaxos({ ...without("save"), ...restartOf("B") }),
    /B restarts\. It has forgotten that it promised ballot 1A and accepted Ann in ballot 1A/,
  ],
  [
    "a broken promise",
    () => ofPaxos(without("never accepts a lower ballot than promised")),
    /B accepts Ann in ballot 1A, although it had promised to refuse ballots below 1C/,
  ],
  [
    "a lower promise",
    () => ofPaxos(without("never promises a lower ballot")),
    /below 1A.* But it had promised to refuse ballots below 1C/,
  ],
  [
    "an ignored report",
    () => ofPaxos(without("proposes its own value only if nothing was accepted")),
    /B reports Ann in ballot 1A\. Yet C proposes its own value, Bob/,
  ],
  ["a hasty learner", () => ofPaxos({}, hastyLearner), /for chosen, although it has heard only that \w has accepted/],
  [
    "a forgotten vote",
    () => ofElection({ ...without("save"), ...restartOf("C") }),
    /forgotten that it voted for \w+ in term 1/,
  ],
  ["a second vote", () => ofElection(without("votes once per term")), /has already voted for/],
  [
    "a late vote",
    () => ofElection({ ...without("counts only votes from its own term"), firings: 3 }),
    /vote for term 1\. .*term 2.*1 of 3, which is no majority/,
  ],
  [
    "figure 8",
    lostEntry,
    /commits entry 1 of term 1, counting itself and C's acknowledgement: 2 of 3\. But A is in term 3/,
  ],
  [
    "a commit without a majority",
    () =>
      playSchedule(
        { protocol: raftLogWith({ isCommitted: () => true })({ ...cluster, members: 5 }) },
        {
          moves: [
            { kind: "deliver", from: "A", to: "B", nth: 1 },
            { kind: "deliver", from: "B", to: "A", nth: 1 },
          ],
        },
      ),
    /counting itself and B's acknowledgement: 2 of 5, which is no majority/,
  ],
  [
    "a vote for a stale log",
    () => ofRaft(without("votes only for an up-to-date log")),
    /B's log is empty, and \w's ends with entry 1 of term 1/,
  ],
  [
    "a missing consistency check",
    () => ofRaft(without("the entry before the new ones must match")),
    /builds on entry 1 of term \d, where \w had/,
  ],
  [
    "an obeyed old leader",
    () => ofRaft(without("follows only the leader of the current term")),
    /request is from term 1, and \w was already in term 2/,
  ],
  ["a forgotten entry", () => ofRaft({ ...without("save"), ...restartOf("C") }), /Its log has lost entry 1 of term 1/],
  [
    "an impatient participant",
    () => ofCommit(without("waits for the coordinator after voting yes")),
    /aborts on its own, although it has voted yes/,
  ],
  [
    "an early commit",
    () => ofCommit(without("commits only if all have voted yes")),
    /decides “commit”.* Yet it has no vote from P\d/,
  ],
  ["a vote sent before it is saved", () => ofCommit(restartOf("P1"), votesFirst), /forgotten that it voted yes/],
])("the first step that is blamed shows %s", (_name, runOf, decisive) => {
  const stops = stopsOf(runOf());
  expect(stops.find(({ brokenRule }) => brokenRule)?.text).toMatch(decisive);
});

test("a learner is not blamed for an acceptor that changes a ballot's value", () => {
  const stubborn = paxosWith({
    accept: (state, message, ...rest) =>
      paxosHandlers.accept(state, { ...message, value: state.acceptor.accepted?.value ?? message.value }, ...rest),
  });
  const stops = stopsOf(ofPaxos({ within: paxosPromisesOnly({ C: ["C"] }) }, stubborn));
  expect(stops.flatMap(({ brokenRule }) => brokenRule ?? [])).toEqual(["an acceptor accepts only what was proposed"]);
});

test("a step that a crash cuts short says that its save came before its message", () => {
  const run = ofCommit(restartOf("C"), twoPhaseCommitWith({ coordinatorRecovery: () => "abort" }));
  expect(stopsOf(run).find(({ step }) => step?.event.kind === "crash")?.text).toContain("before it began to send");
});

test("a blocked commit says who waits, and that its goal is not reached", () => {
  expect(stopsOf(blocked()).at(-1)!.text).toMatch(
    /C is down\..* still holds its locks.* “every running node has decided” is not reached\.$/,
  );
});

test("the headline of a blocked commit keeps its negation", () => {
  const violation = blocked().trace.events.find(({ kind }) => kind === "violation")!;
  expect(headlineOf(violation)).toBe("from here this can no longer be reached: every running node has decided");
});

test.each([
  ["explore", explore],
  ["simulate", simulate],
])("in %s, a colon in a property's name does not make the headline say that it holds", (_name, check) => {
  const result = Object(check)({
    protocol: twoPhaseCommit(),
    properties: [always("rule 1: all is well", () => false)],
  });
  const { trace } = result.counterexample ?? result;
  expect(headlineOf(trace.events.at(-1))).toBe("the property “rule 1: all is well” fails");
});

/** The player that a click on a table's verdict opens. */
function opened(holds: boolean, run: Traced): Partial<NarratedModel> {
  const bundle = table([{ result: verdict(holds, { run }) }]).toMimeBundle();
  const [{ name }] = Object.values(bundle).flatMap((output) => Object(output).runs ?? []);
  return Object(answerRequest({ player: name, event: 0, show: true })).model;
}

test("a ✗ opens narrated, and a ✓ does not", () => {
  expect(opened(false, blocked()).narration?.stops[0]!.text).toContain("The coordinator C");
  expect(opened(true, blocked()).narration).toBeUndefined();
});

test("a protocol is recognised by its origin, and not by its name", () => {
  const renamed = { ...withoutGuards(twoPhaseCommit(), ["save"]), name: "mine" };
  const namesake = { ...threePhaseCommit(), name: "two-phase-commit" };
  expect(failureNarrator(simulate({ protocol: renamed, untilMs: 50 }))).toBeDefined();
  expect(failureNarrator(simulate({ protocol: namesake, untilMs: 50 }))).toBeUndefined();
  expect(failureNarrator(simulate({ protocol: bankTransfers(twoPhaseCommit()), untilMs: 50 }))).toBeUndefined();
});

test("the grid of logs moves with a run that has only written stops, as an exercise's story has", () => {
  const run = lostEntry();
  const stops = [
    { event: 0, text: "Before." },
    { event: run.trace.events.length - 1, text: "After." },
  ];
  const model = playerModel(run, { stops }) as NarratedModel;
  const lines = model.narration.stops.map((stop) => pictureAt(model, stop).descriptions[0]);
  expect(lines[0]).toContain("log: term 1 (0 committed)");
  expect(lines[1]).toContain("log: term 1, term 3 (1 committed)");
});

test("the disk is mentioned only for a node that crashes later", () => {
  const stops = stopsOf(ofPaxos({ ...without("save"), ...restartOf("B") }));
  const unsaved = stops.filter(({ text }) => text.includes("not on its disk"));
  expect(new Set(unsaved.map(({ step }) => step?.node))).toEqual(new Set(["B"]));
  const doubleVote = stopsOf(ofElection({ knockedOut: ["save", "votes once per term"] }));
  expect(doubleVote.map(({ text }) => text).join(" ")).not.toContain("disk");
});

test("the picture marks a broken rule at its stop, and at no other", () => {
  const model = opened(false, ofElection(without("votes once per term"))) as NarratedModel;
  const { stops } = model.narration;
  const marked = stops.filter((stop) => JSON.stringify(pictureAt(model, stop).shapes).includes("✗ broken rule"));
  expect(marked[0]!.text).toContain(`But ${model.narration.names[marked[0]!.ruleBreaker!]} has already voted`);
  expect(marked).toEqual(stops.filter(({ text }) => text.includes("✗ Broken rule")));
});

test("a ✗ of sequential code is told with arguments and results, and without ids or invented times", () => {
  const P = service({
    state: { phase: "working" },
    requests: {
      prepare: () => "yes",
      finish: (state, { decision }: { decision: string }) => void (state.phase = decision),
    },
  });
  const C = sequential(function* (node) {
    const vote = yield* node.within(100, P.at("P").prepare());
    yield* P.at("P").finish({ decision: vote === "yes" ? "commit" : "abort" });
  });
  const { runTo } = endings({ C, P }, { drops: 1 }, (states) => states.P.phase);
  const storyOf = (phase: string) => opened(false, runTo(phase)).narration!.stops.map(({ text }) => text);
  expect(storyOf("commit")).toEqual([
    "C sends “prepare” to P.",
    "P gets “prepare” from C, and answers “yes”.",
    "C gets P's reply to “prepare”: “yes”, and sends “finish commit” to P.",
    "P gets “finish commit” from C, and answers “ok”. Now P has phase = commit.",
    "C gets P's reply to “finish commit”: “ok”.",
    "In the end, the result is “commit”.",
  ]);
  expect(storyOf("abort")).toContain("C has had no answer from P, so it stops waiting and sends “finish abort” to P.");
});
