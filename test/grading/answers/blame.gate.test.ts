/** A check that is named after a rule fails for the wrong answers that break this rule, and for no others. */
import { describe, expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { grading, root } from "./both-ways";
import { exportsOf } from "./exports-of";

/** For each wrong answer, a part of the name of the one rule that it breaks. */
const brokenRules: { readonly [id: string]: { readonly [wrongAnswer: string]: string } } = {
  "10-cap/ap-register": { "clock-goes-back": "a write replaces", "empty-text": "reads what it has written" },
  "10-cap/cp-register": { "falsy-value": "returns the newest", "version-zero": "returns the newest" },
  "11-quorums/quorum-read-write": {
    "just-done": "written again",
    "same-counter": "written again",
    "enough-hold-it": "written again",
    "only-the-last-one-again": "comes twice",
    "names-as-in-a-dictionary": "name decides",
  },
  "11-quorums/read-repair": { "sends-to-all": "is sent nothing", "without-names": "out of date" },
  "12-leader-election/bully": { "next-above-only": "asks all higher" },
  "12-leader-election/fencing": {
    "replies-then-saves": "survives a crash",
    "first-write-saved": "survives a crash",
    "never-raises": "a lower token",
  },
  "13-paxos/acceptor": {
    "first-value-is-final": "accepts under every",
    "only-what-it-promised": "accepts under every",
    "same-value-not-saved": "what it accepts is saved",
  },
  "13-paxos/multi-paxos-log": { "one-at-a-time": "a slot waits" },
  "13-paxos/proposer": {
    "first-promise-only": "another ballot",
    "falsy-value": "never contradicts",
    "any-round": "another ballot",
    "round-or-name": "never contradicts",
  },
  "14-raft-election/follower-rules": {
    "not-saved": "adopted and saved",
    "candidate-ignores": "adopted and saved",
    "deaf-leader": "a leader steps down when",
  },
  "14-raft-election/request-vote": {
    "both-at-least": "later last term",
    "keeps-old-vote": "a higher term is adopted",
    "candidate-stays": "a higher term is adopted",
    "votes-for-all": "the first candidate",
    "no-timer": "restarts the election timer",
  },
  "15-raft-log/advance-commit": { "last-term-counts": "could replace" },
  "15-raft-log/append-entries": {
    "heartbeat-skips-check": "a follower without",
    "index-only": "a follower without",
    "commit-as-in-figure-2": "never falls",
    "commit-to-own-length": "the commit index rises",
  },
  "15-raft-log/raft-key-value": {
    "append-replaces": "each operation",
    "late-copy": "a repeated command",
    "failure-not-remembered": "a repeated command",
    "compares-again": "a repeated command",
  },
  "17-two-and-three-phase-commit/participant": { "obeys-a-late-abort": "the outcome is acknowledged" },
  "17-two-and-three-phase-commit/coordinator-recovery": {
    "aborts-everything": "is sent again",
    "trusts-acknowledgements": "without a decision",
  },
  "18-sagas/order-saga": { "leaves-the-order": "a refusal turns" },
  "18-sagas/outbox": { "names-that-begin-alike": "an acknowledged order" },
  "18-sagas/resumable-orchestrator": {
    "asks-then-saves": "survives a crash",
    "turns-back-in-memory": "survives a crash",
    "stops-early": "undone one by one",
  },
};

/** These checks try all rules together, so any mistake may fail them. */
const ofAllRules =
  /^(?:any |for any |every combination|five replicas|the client is told|logs of|with refusals|after a crash at any)/;

describe.each(Object.entries(brokenRules))("%s", (id, wrongAnswers) => {
  test.for(Object.entries(wrongAnswers))("%s fails only “%s”", ([name, rule]) => {
    const exercise = grading.loadExercise(root, id);
    const checks = exercise.checks.filter((check) => check.kind === "example" && !ofAllRules.test(check.name));
    const answer = grading.directAnswer(exportsOf(readMutant(root, id, name).source));
    const failed = grading
      .runChecks({ ...exercise, checks }, answer, { verdictOf: "" })
      .filter(({ passed }) => !passed);
    expect(failed.map((check) => check.name)).toEqual([expect.stringContaining(rule)]);
  });
});
