/** What one client may expect of a primary with lagging read replicas, and what it takes: to carry its position. */
import { describe, expect, test } from "vitest";
import { checkLinearizable, checkSession, crash, models, primaryBackup } from "distlab";
import { sessionGuarantees, simulate } from "distlab";
import type { PrimaryBackupOptions, Run } from "distlab";
import { expectTrace } from "../../support/traces";
import { read, write, writeThenReadAtB } from "./primary-backup-sessions-setup";

/** The backups lag by 60 ms, and a message takes 5 ms. */
function lagging(clients: PrimaryBackupOptions["clients"], carryPosition: boolean): Run {
  const protocol = primaryBackup({ lagMs: 60, pauseMs: [20, 20], clients, carryPosition });
  return simulate({ protocol, network: { latencyMs: 5 } });
}

const readsOf = ({ history }: Run): readonly unknown[] =>
  history.filter(({ operation }) => (operation as { kind: string }).kind === "read").map(({ result }) => result);

describe("session guarantees of primary and backups (Terry and others 1994)", () => {
  test("read your writes: who reads at a lagging backup misses its own write, unless it carries its position", () => {
    const forgetful = lagging(writeThenReadAtB, false);
    expect(readsOf(forgetful)).toEqual([null]);
    expect(checkSession(forgetful.history, "read your writes")).toMatchObject({
      verdict: "violation",
      why: "U read nothing at 60 ms, an older value, although it wrote u at 30 ms",
    });
    const carrying = lagging(writeThenReadAtB, true);
    expect(readsOf(carrying)).toEqual(["u"]);
    expect(checkSession(carrying.history, "read your writes").verdict).toBe("read your writes");
    expectTrace(carrying.trace, "primary-backup-carried-position");
  });

  test("monotonic reads: who goes from the primary to a lagging backup goes back in time, unless it carries its position", () => {
    const clients = { U: [write("u")], R: [read("B"), read("A"), read("B")] };
    const forgetful = lagging(clients, false);
    expect(readsOf(forgetful)).toEqual([null, "u", null]);
    expect(checkSession(forgetful.history, "monotonic reads")).toMatchObject({
      verdict: "violation",
      why: "R read nothing at 90 ms, an older value, although it read u at 60 ms",
    });
    const carrying = lagging(clients, true);
    expect(readsOf(carrying)).toEqual([null, "u", "u"]);
    expect(checkSession(carrying.history, "monotonic reads").verdict).toBe("monotonic reads");
  });

  test("the price: the read waits for the copy, 45 ms instead of 10, and only that of the client that has seen more", () => {
    const clients = { ...writeThenReadAtB, V: [read("B"), read("B")] };
    const tookMs = (carryPosition: boolean): readonly number[] =>
      lagging(clients, carryPosition)
        .history.filter(({ operation }) => (operation as { kind: string }).kind === "read")
        .map(({ invoked, returned }) => returned! - invoked);
    expect(tookMs(false)).toEqual([10, 10, 10]);
    expect(tookMs(true)).toEqual([10, 45, 10]);
  });

  test("a backup that is cut off leaves such a read open rather than answer with what is old", () => {
    const protocol = primaryBackup({ clients: writeThenReadAtB, carryPosition: true });
    const network = { links: { "A->B": { loss: 1 } } };
    const { history } = simulate({ protocol, network, untilMs: 1000 });
    expect(history.map(({ returned }) => returned !== undefined)).toEqual([true, false]);
  });

  test("sessions are not linearizability: who has seen nothing may still read what is old", () => {
    const clients = { ...writeThenReadAtB, V: [read("B"), read("B")] };
    const { history } = lagging(clients, true);
    expect(sessionGuarantees.map((guarantee) => checkSession(history, guarantee).verdict)).toEqual(sessionGuarantees);
    expect(checkLinearizable(history, models.register()).verdict).toBe("violation");
  });

  test("a fail-over that loses what the client has seen ends its guarantees; a synchronous one loses no write", () => {
    const afterFailOver = (mode: "asynchronous" | "synchronous"): string => {
      const protocol = primaryBackup({
        mode,
        lagMs: mode === "asynchronous" ? 500 : 0,
        promotions: [{ node: "B", atMs: 100 }],
        clients: { U: [write("u"), read("B")] },
        pauseMs: [60, 60],
        carryPosition: true,
      });
      const { history } = simulate({ protocol, network: { latencyMs: 5 }, faults: [crash("A", { atMs: 90 })] });
      return checkSession(history, "read your writes").verdict;
    };
    expect([afterFailOver("asynchronous"), afterFailOver("synchronous")]).toEqual(["violation", "read your writes"]);
  });
});
