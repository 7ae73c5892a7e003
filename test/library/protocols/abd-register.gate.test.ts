/** The ABD register in every run of a few replicas, and its broken twins. */
import { describe, expect, test } from "vitest";
import { abdHandlers, abdRegister, explore } from "distlab";
import type { AbdHandlers } from "distlab";
import { askNext, completeAbd, storeAtMajority } from "../../../lib/protocols/replication/abd-register";
import { expectTrace } from "../../support/traces";
import { exploreTwin, isRegister, read, write, writersAndReads } from "./abd-register-setup";

describe("the ABD register (Attiya, Bar-Noy and Dolev 1995)", () => {
  test("write quorums need not overlap: W = 1 is linearizable with R = 3, but not with R = 2", () => {
    const holdsWith = (readQuorum: number): boolean => {
      const replaced: Partial<AbdHandlers> = {
        queryReply(state, reply, from, out, config) {
          if (Object.keys({ ...state.answers, [from]: reply.held }).length >= readQuorum)
            return abdHandlers.queryReply(state, reply, from, out, config);
          state.answers[from] = reply.held;
          askNext(state, out, config, "after an answer");
        },
        storeReply: (state, _reply, _from, out, config) => completeAbd(state, out, config),
      };
      return exploreTwin(replaced).holds;
    };
    expect([holdsWith(3), holdsWith(2)]).toEqual([true, false]);
  });

  test.each([
    ["two writers, of which one reads twice", writersAndReads, 9110],
    ["a writer and another client that reads twice", { U: [write("u")], R: [read, read] }, 1466],
  ] as const)("with three replicas and %s every interleaving is linearizable", (_clients, clients, distinct) => {
    const result = exploreTwin({}, clients);
    expect([result.holds, result.complete, result.distinct]).toEqual([true, true, distinct]);
  });

  test.each([
    ["a replica crashes and comes back", { crashes: { A: 1 }, restarts: { A: 1 } }, 31_173],
    ["a message comes twice", { duplicates: 1 }, 237_329],
  ] as const)(
    "where %s as well, a write and two reads are linearizable in every interleaving",
    (_, faults, distinct) => {
      const clients = { U: [write("u")], R: [read, read] };
      const protocol = abdRegister({ clients, asks: "one by one", retryMs: Infinity, pauseMs: [1, 9] });
      const found = explore({ protocol, properties: [isRegister], faults });
      expect([found.holds, found.complete, found.distinct]).toEqual([true, true, distinct]);
    },
  );
});

describe("broken twins of the ABD register are caught", () => {
  test("a tag without the writer's name: two values under one tag", () => {
    const twin: Partial<AbdHandlers> = {
      queryReply: (state, reply, replica, out, config) => {
        const nameless = { ...state, self: "" };
        const clients = { ...config.clients, "": config.clients[state.self]! };
        abdHandlers.queryReply(nameless, reply, replica, out, { ...config, clients });
        Object.assign(state, nameless, { self: state.self });
      },
    };
    expectTrace(exploreTwin(twin).counterexample!.trace, "abd-register-with-nameless-tags");
  });

  test("a writer that does not ask first: its write is older than one that had ended", () => {
    const twin: Partial<AbdHandlers> = {
      begin(state, operation, out, config) {
        if (operation.kind === "read") return abdHandlers.begin(state, operation, out, config);
        const tag = { number: state.lastNumber + 1, writer: state.self };
        storeAtMajority(state, { tag, value: operation.value }, out, config);
      },
    };
    expectTrace(exploreTwin(twin).counterexample!.trace, "abd-register-that-does-not-ask-first");
  });
});
