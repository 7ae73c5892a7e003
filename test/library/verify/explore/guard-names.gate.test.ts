/** Programs that name a guard as it was called before still knock it out. */
import { expect, test } from "vitest";
import { explore, knockOut, raft, raftElection } from "distlab";

const bounds = { protocol: raftElection({ members: 3 }), faults: { crashes: 0 }, firings: 2 };

test("a guard is known by the name that it had before", () => {
  const former = explore({ ...bounds, knockedOut: ["votes once a term"] });
  const present = explore({ ...bounds, knockedOut: ["votes once per term"] });
  expect(former.counterexample?.lines).toEqual(present.counterexample?.lines);
  expect(former.holds).toBe(false);
  expect(former.guards).toContain("votes once per term");
});

test("a knock-out answers with the name that it was given", () => {
  const [found] = knockOut({ ...bounds, guards: ["votes once a term"] }).without;
  expect([found?.guard, found?.exploration.holds]).toEqual(["votes once a term", false]);
});

test("a guard that nobody has is still refused", () => {
  expect(() => knockOut({ ...bounds, guards: ["votes twice a term"] })).toThrow(
    /votes twice a term.*votes once per term/,
  );
});

test("a guard of an extension that the run does not use can be named, and the report says that it is not reached", () => {
  const guards = ["refuses votes while a leader may hold a lease"];
  const report = knockOut({ ...bounds, protocol: raft({ members: 3 }), firings: 1, guards });
  expect(String(report)).toContain(`Without "${guards[0]}": no handler reaches it within these bounds.`);
});
