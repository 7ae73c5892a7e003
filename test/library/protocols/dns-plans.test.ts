/** DynamoDB's endpoint without addresses, October 2025: the race is found, and the comparison at the write prevents it. */
import { describe, expect, test } from "vitest";
import { always, dnsPlans, explore, pause, simulate } from "distlab";
import { endpointHasAddresses, newestPlanIsInForce } from "../../../lib/protocols/services/dns-plans";
import { expectTrace } from "../../support/traces";

const properties = [endpointHasAddresses, newestPlanIsInForce];
const network = { latencyMs: 5 };
/** The enactor stands still between its check and its write. */
const delayed = [pause("enactor1", { atMs: 70, untilMs: 139 })];

describe("a planner and two enactors (AWS 2025)", () => {
  test("with enactors that are quick, the newest plan is in force, compared or not", () => {
    for (const compares of [true, false]) {
      const run = simulate({ protocol: dnsPlans({ compares }), properties, network });
      expect([run.violation, run.neverHeld]).toEqual([undefined, []]);
    }
  });

  test("an enactor is idle only if the newest plan that it knows is in force", () => {
    type Nodes = { enactor1: { applying: number | null; latest: number }; dns: { inForce: number } };
    const skipsNoPlan = always("no plan is skipped", (world) => {
      const [enactor, dns] = [world.state("enactor1") as Nodes["enactor1"], world.state("dns") as Nodes["dns"]];
      return enactor.applying !== null || enactor.latest <= dns.inForce;
    });
    expect(explore({ protocol: dnsPlans(), properties: [skipsNoPlan] }).holds).toBe(true);
  });

  test("an enactor that is delayed after its check writes an old plan, which is then deleted", () => {
    const run = simulate({ protocol: dnsPlans({ compares: false }), properties, faults: delayed, network });
    expect(run.violation?.what).toBe("plan 2 is in force and has been deleted: the endpoint has no addresses");
    expectTrace(run.trace, "dns-plans-october-2025");
  });

  test("with the comparison at the write, the same delay does no harm", () => {
    const run = simulate({ protocol: dnsPlans(), properties, faults: delayed, network });
    expect([run.violation, run.neverHeld]).toEqual([undefined, []]);
    expect(run.states["dns"]).toMatchObject({ inForce: 3 });
  });

  test("in every interleaving: the comparison holds, and without it the checker finds the race", () => {
    const bounds = { properties, time: "asynchronous", faults: { crashes: { dns: 1 }, restarts: 1 } } as const;
    const compared = explore({ protocol: dnsPlans(), ...bounds });
    expect([compared.complete, compared.counterexample]).toEqual([true, undefined]);
    for (const broken of [
      explore({ protocol: dnsPlans({ compares: false }), ...bounds }),
      explore({ protocol: dnsPlans(), ...bounds, knockedOut: ["replaces a plan only by a newer one"] }),
    ]) {
      expect(broken.counterexample?.sentence).toMatch(/plan 2 is in force and has been deleted/);
      expect(broken.counterexample?.steps).toMatchInlineSnapshot(`14`);
    }
  });

  test("a number of plans that makes no sense is refused", () => {
    expect(() => dnsPlans({ plans: 0 })).toThrow("plans is 0; it must be a whole number, 1 or more");
  });
});
