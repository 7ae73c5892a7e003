/** Session guarantees of primary-backup replication in every interleaving. */
import { describe, expect, test } from "vitest";
import { always, checkSession, explore, primaryBackup } from "distlab";
import { sessionGuarantees } from "distlab";
import type { Exploration, PrimaryBackupOptions, Property, SessionGuarantee } from "distlab";
import { expectTrace } from "../../support/traces";
import { read, write, writeThenReadAtB } from "./primary-backup-sessions-setup";

/** R reads at the primary what U has written, and then at a backup that does not have it yet. */
const writerAndWanderer = { U: [write("u")], R: [read("A"), read("B")] };

/** The clients' history so far keeps this guarantee. */
const keeps = (guarantee: SessionGuarantee): Property =>
  always(guarantee, ({ history }) => {
    const { verdict, why } = checkSession(history, guarantee, { time: "order" });
    return verdict !== "violation" || why;
  });
const keepsAll = sessionGuarantees.map(keeps);

describe("every interleaving, and the twin that does not wait", () => {
  function exploreAll(
    clients: PrimaryBackupOptions["clients"],
    twin: "right" | "forgetful" | "impatient",
  ): Exploration {
    const protocol = primaryBackup({
      replicas: ["A", "B"],
      clients,
      timeoutMs: 1000,
      carryPosition: twin !== "forgetful",
    });
    const knockedOut = twin === "impatient" ? ["catches up with the client before it answers a read"] : [];
    return explore({ protocol, properties: keepsAll, firings: 5, knockedOut });
  }

  test.each([
    ["read your writes", writeThenReadAtB, 585],
    ["monotonic reads", writerAndWanderer, 3667],
  ] as const)("%s: kept where the position is carried, broken where it is not", (guarantee, clients, distinct) => {
    const right = exploreAll(clients, "right");
    expect([right.holds, right.complete, right.distinct]).toEqual([true, true, distinct]);
    expect(exploreAll(clients, "forgetful").counterexample?.property).toBe(guarantee);
    const impatient = exploreAll(clients, "impatient").counterexample!;
    expect(impatient.property).toBe(guarantee);
    expectTrace(impatient.trace, `primary-backup-that-does-not-wait-for-${guarantee.replaceAll(" ", "-")}`);
  });

  test("a write request that the network copies is written once; without the numbers it is written twice, over what came between", () => {
    const clients = { U: [write("u")], V: [write("v"), read("A")] };
    const copied = (knockedOut: readonly string[]): Exploration =>
      explore({
        protocol: primaryBackup({ replicas: ["A", "B"], clients, timeoutMs: 1000, carryPosition: true }),
        properties: keepsAll,
        firings: 3,
        faults: { duplicates: 1 },
        knockedOut,
      });
    const right = copied([]);
    expect([right.holds, right.complete, right.distinct]).toEqual([true, true, 11_240]);
    const caught = copied(["applies each request once"]).counterexample!;
    expect(caught.property).toBe("read your writes");
    expectTrace(caught.trace, "primary-backup-copied-write-request");
  });
});
