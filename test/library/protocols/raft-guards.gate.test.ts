/** The shortest disasters of Raft without a guard, where the search is large. */
import { describe, expect, test } from "vitest";
import { explore, linearizable, models } from "distlab";
import type { AnyProtocol, ExploreOptions, KeyValueOperation, Protocol, RaftMessage, RaftState } from "distlab";
import { lastIndex } from "../../../lib/structures/log";
import { expectTrace } from "../../support/traces";
import { get, put, safety, store } from "./raft-guards-setup";

describe("the checker finds the shortest disaster", () => {
  function expectDisaster(options: ExploreOptions, guard: string, steps: number): void {
    const right = explore(options);
    expect([right.holds, right.complete]).toEqual([true, true]);
    const { counterexample } = explore({ ...options, knockedOut: [guard] });
    expect(counterexample?.steps).toBe(steps);
    expectTrace(counterexample!.trace, `raft-without-${guard.replaceAll(/[^a-z]+/g, "-")}`);
  }

  test("adds or removes one server: two that are removed at once elect a leader of their own, in 6 steps", () => {
    const operator: Protocol<{}, RaftMessage> = {
      name: "operator",
      start(_self, _saved, out) {
        out.send("A", { kind: "ClientRequest", serial: 1, operation: { kind: "changeMembers", members: ["A"] } });
        return {};
      },
      onMessage() {},
    };
    const servers = store({ members: 3, firstLeader: "A", entriesPerMessage: 1 }, {});
    expectDisaster(
      {
        protocol: { ...servers, Ann: operator as unknown as AnyProtocol },
        properties: safety,
        time: "asynchronous",
        network: "ordered",
        firings: 1,
      },
      "adds or removes one server at a time",
      6,
    );
  });

  test("reads only once everything committed before is applied: a new leader answers from the past, in 17 steps", () => {
    const client = (server: string, operation: KeyValueOperation) =>
      ({ servers: [server], operations: [operation], attempts: 1, pauseMs: [1, 1] }) as const;
    expectDisaster(
      {
        protocol: store(
          { members: 3, firstLeader: "A", entriesPerMessage: 1 },
          { Ann: client("B", get), Bob: client("A", put) },
        ),
        properties: [linearizable(models.keyValue())],
        time: "asynchronous",
        network: "ordered",
        firings: 3,
        // A leads term 1, B may lead term 2, and C votes and takes no entries.
        within: (world) => {
          const [a, b, c] = ["A", "B", "C"].map((node) => world.state(node) as RaftState);
          const areShort = [a!, b!].every(({ log, currentTerm }) => lastIndex(log) <= 3 && currentTerm <= 2);
          return areShort && a!.currentTerm === 1 && c!.role === "follower" && lastIndex(c!.log) === 0;
        },
      },
      "reads only after applying all earlier commits",
      17,
    );
  });
});
