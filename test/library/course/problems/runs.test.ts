/** The run that explains a choice does what the explanation says, in the library's own protocol. */
import { expect, test } from "vitest";
import { figure } from "../../../../lib/draw/figure";
import { kindOf, mark, roundOf } from "../../../../lib/course/problems/problem";
import type { Operation } from "../../../../lib/base/protocol";
import type { PaxosState } from "../../../../lib/protocols/paxos/paxos";
import { entriesFrom } from "../../../../lib/structures/log";
import type { ChunkedLog } from "../../../../lib/structures/log";
import { checkCausal, checkLinearizable, checkSequential, checkSession, models } from "../../../../lib/verify/history";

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

test("an entry that can be lost is in no log after the run", () => {
  for (const { choice, states } of endings("15-raft-log/safe-entries")) {
    const logs = Object.values(states) as { log: ChunkedLog<{ term: number }> }[];
    expect(
      logs.flatMap(({ log }) => entriesFrom(log, 1).map(({ term }, at) => `${at + 1} (term ${term})`)),
    ).not.toContain(choice);
  }
});

test("which-models agrees with the library's checkers", () => {
  const anyOrder = { initial: 0, writeOrder: "any" } as const;
  const store = models.keyValue({ initial: 0 });
  for (const problem of [1, 2, 3, 4].flatMap((round) => roundOf(kindOf("10-cap/which-models"), round))) {
    const { steps } = problem.given as { steps: { client: string; isWrite: boolean; key: string; value: number }[] };
    const history = steps.map(({ client, isWrite, key, value }, index): Operation => {
      const operation = isWrite ? { kind: "write", key, value } : { kind: "read", key };
      return { client, operation, result: isWrite ? null : value, invoked: 2 * index, returned: 2 * index + 1 };
    });
    const allowing = Object.entries({
      linearizability: checkLinearizable(history, store),
      "sequential consistency": checkSequential(history, store),
      "causal consistency": checkCausal(history, anyOrder),
      "read your writes": checkSession(history, "read your writes", anyOrder),
      "monotonic reads": checkSession(history, "monotonic reads", anyOrder),
    }).flatMap(([model, { verdict }]) => (verdict === "violation" ? [] : model));
    expect(mark(problem, []).right).toEqual(allowing.length > 0 ? allowing : ["none of these"]);
  }
});
