/** The central case of each kind's chapter, as it shows in a problem's explanations or in its data. */
import { expect } from "vitest";
import type { ProblemKind } from "../../../../lib/course/problems/kind";
import { roundOf } from "../../../../lib/course/problems/problem";

const centralCases: { readonly [kind: string]: RegExp } = {
  // A pair in which one is enough.
  "how-available": /1 − [\d.]+ ×/,
  // The bottleneck is not the database, thanks to the cache.
  bottleneck: /reach the replicas, [^.]*\. That of the/,
  backlog: /"places":null/,
  "you-are-the-client":
    /^(?=.*can be that the bank has not charged)(?=.*can be that the bank has charged exactly once)/,
  retries: /is charged twice.*"keys":\[null/,
  "happened-before": /are concurrent/,
  // Two events have the time that is asked for.
  "lamport-times": /(?:is|makes) (\d)\..*(?:is|makes) \1\..*"time":\1/,
  // The clock has heard of another node.
  timestamps: /it: [^.]*\d events? of[^.]*\d events? of/,
  "consistent-cuts": /in transit, which is allowed/,
  "moved-keys": /^(?=.*takes it over)(?=.*stays where it is).*"replicas":1/,
  "linearizable-histories": /write of (\d) ends before .’s read of (?!\1)/,
  "which-models": /read of (.)=0 misses[^.]*read of (?!\1).=0 misses/,
  "who-answers": /which the write cannot reach/,
  "read-result": /read of \d ends before|read of \d begins, and [^.]*read of/,
  // A value has been chosen.
  "proposed-value": /("accepted":[1-9]).*\1.*\1/,
  "acceptor-replies": /is lower, so A refuses/,
  "you-are-a-server": /steps down only when it hears of term 2/,
  "log-repair": /deletes that entry and any after it/,
  "next-leader": /more up to date/,
  "safe-entries": /on a majority is not enough/,
  "possible-logs": /written its other entries as the leader/,
  "you-are-in-a-commit": /^(?=.*must not abort on your own)(?=.*must not commit on your own)/,
  "what-to-compensate": /timed out, so it may be done/,
  "serial-orders": /which is (?:a lost update|write skew)/,
};

export function expectCentralCase(kind: ProblemKind, seed: number): void {
  const explained = roundOf(kind, seed).map(
    ({ given }) =>
      kind
        .choices(given)
        .map((choice) => kind.explain(given, choice).why)
        .join(" ") + JSON.stringify(given),
  );
  expect(explained, `round ${seed}`).toContainEqual(expect.stringMatching(centralCases[kind.id.split("/")[1]!]!));
}
