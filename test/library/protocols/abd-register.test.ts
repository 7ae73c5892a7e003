/** The ABD register: linearizable in every interleaving, and its broken twins are not. */
import { describe, expect, test } from "vitest";
import { abdHandlers, abdRegister } from "distlab";
import { partition, simulate } from "distlab";
import type { AbdHandlers } from "distlab";
import { askNext, compareAbdTags, completeAbd } from "../../../lib/protocols/replication/abd-register";
import { expectTrace } from "../../support/traces";
import { exploreTwin, read, write } from "./abd-register-setup";

describe("the ABD register (Attiya, Bar-Noy and Dolev 1995)", () => {
  test("an operation takes two round trips and four messages a replica", () => {
    const protocol = abdRegister({ clients: { U: [write("u"), read] } });
    const run = simulate({ protocol, network: { latencyMs: 10 }, untilMs: 90 });
    expect(run.history.map(({ invoked, returned, result }) => [invoked, returned, result])).toEqual([
      [0, 40, null],
      [40, 80, "u"],
    ]);
    expect(run.counts.sent).toBe(2 * 4 * 3);
    expectTrace(run.trace, "abd-register-write-and-read");
  });

  test("a majority is enough, a minority answers nothing", () => {
    const finished = (cut: readonly string[]): boolean => {
      const faults = [partition([cut], { atMs: 0 })];
      const run = simulate({ protocol: abdRegister({ clients: { U: [write("u"), read] } }), faults, untilMs: 1000 });
      return run.history.length === 2 && run.history[1]!.result === "u";
    };
    expect([finished(["A"]), finished(["A", "B"])]).toEqual([true, false]);
  });

  test("options that make no sense are refused", () => {
    expect(() => abdRegister({ clients: { A: [] } })).toThrow(
      "clients has A; a client must not have the name of a replica",
    );
    expect(() => abdRegister({ clients: {}, retryMs: 0 })).toThrow("retryMs is 0; it must be a time above 0");
  });
});

describe("broken twins of the ABD register are caught", () => {
  test("a read without write-back: the second read is older than the first", () => {
    const twin: Partial<AbdHandlers> = {
      queryReply(state, reply, replica, out, config) {
        const isRead = config.clients[state.self]![state.begun - 1]!.kind === "read";
        if (!isRead) return abdHandlers.queryReply(state, reply, replica, out, config);
        if (state.phase !== "query" || reply.operation !== state.begun) return;
        state.answers[replica] = reply.held;
        const [one, other] = Object.values(state.answers);
        if (!one || !other) return askNext(state, out, config, "after an answer");
        state.storing = compareAbdTags(one.tag, other.tag) > 0 ? one : other;
        state.answers = {};
        completeAbd(state, out, config);
      },
    };
    const caught = exploreTwin(twin, { U: [write("u")], R: [read, read] }).counterexample!;
    expectTrace(caught.trace, "abd-register-without-write-back");
  });
});
