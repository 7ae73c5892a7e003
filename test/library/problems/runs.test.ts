/** The run that explains a choice does what the explanation says, in the library's own protocol. */
import { expect, test } from "vitest";
import { figure } from "../../../lib/draw/figure";
import { kindOf, roundOf } from "../../../lib/problems/problem";
import type { PaxosState } from "../../../lib/protocols/paxos/paxos";
import { entriesFrom } from "../../../lib/structures/log";
import type { ChunkedLog } from "../../../lib/structures/log";

/** For each choice of a round that has a run: whether it holds, and the nodes' states at the end of the run. */
function endings(id: string) {
  const kind = kindOf(id);
  const found = roundOf(kind, 1).flatMap(({ given }) =>
    kind.choices(given).flatMap((choice, index) => {
      const run = kind.explain(given, choice).run?.();
      return run
        ? { given, choice, index, holds: kind.holds(given, choice), states: figure.moment(run, "end").states }
        : [];
    }),
  );
  expect(found.length).toBeGreaterThan(2);
  return found;
}

test("a value that can be proposed is accepted by a majority in the new ballot", () => {
  for (const { choice, states } of endings("13-paxos/proposed-value")) {
    const acceptors = (Object.values(states) as (PaxosState | undefined)[]).flatMap((state) => state?.acceptor ?? []);
    const round = Math.max(...acceptors.map(({ promised }) => promised?.round ?? 0));
    const values = acceptors.flatMap(({ accepted }) => (accepted?.ballot.round === round ? [accepted.value] : []));
    expect(values).toEqual([choice, choice, choice]);
  }
});

test("the acceptor takes a request's ballot exactly if the request is granted", () => {
  for (const { given, index, holds, states } of endings("13-paxos/acceptor-replies")) {
    const { kind, ballot } = (given as { requests: { kind: string; ballot: number }[] }).requests[index]!;
    const { promised, accepted } = (states["A"] as PaxosState).acceptor;
    expect((kind === "Accept" ? accepted?.ballot : promised)?.round === ballot).toBe(holds);
  }
});

test("an entry that can be lost is in no log after the run", { tags: "long" }, () => {
  for (const { choice, states } of endings("15-raft-log/safe-entries")) {
    const logs = Object.values(states) as { log: ChunkedLog<{ term: number }> }[];
    expect(
      logs.flatMap(({ log }) => entriesFrom(log, 1).map(({ term }, at) => `${at + 1} (term ${term})`)),
    ).not.toContain(choice);
  }
});
