/** A message from an earlier term, ballot or view arrives in a later one, and must count for nothing there. */
import { describe, expect, test } from "vitest";
import { checkLinearizable, crash, delay, duplicate, partition, raft, simulate, withClients } from "distlab";
import { pbft, withoutGuards } from "distlab";
import type { Fault, PbftState, RaftOptions } from "distlab";

describe("Raft: the refusal of an old AppendEntries reaches its sender, which leads again", () => {
  const guard = "confirms only rounds of the current term";
  const get = { kind: "get", key: "x" } as const;
  const put = { kind: "put", key: "x", value: 1 } as const;

  /** A restarts and is elected again. Then it is cut off with Zoe, who reads after Bob has written elsewhere. */
  function verdict(late: Fault, options: RaftOptions, crashMs: number, guards: readonly string[]): string {
    const server = (more: RaftOptions) =>
      withoutGuards(raft({ members: 3, firstLeader: "A", ...options, ...more }), guards);
    const nodes = withClients(server({ electionTimeoutMs: [150, 600] }), {
      Ann: { servers: ["A"], operations: [get], pauseMs: [30, 30] },
      Bob: { servers: ["B", "C"], operations: [put], pauseMs: [crashMs + 2000, crashMs + 2000] },
      Zoe: { servers: ["A"], operations: [get], pauseMs: [crashMs + 2800, crashMs + 2800] },
    });
    const { history } = simulate({
      protocol: { ...nodes, A: server({ electionTimeoutMs: [151, 151] }) },
      network: { latencyMs: 5 },
      faults: [
        late,
        crash("A", { atMs: crashMs, restartAtMs: crashMs + 1 }),
        partition([["A", "Zoe"]], { atMs: crashMs + 1000 }),
      ],
      untilMs: crashMs + 3000,
      trace: false,
    });
    return checkLinearizable(history).verdict;
  }

  const round = { from: "A", to: "B", message: "AppendEntries", nth: 2 };
  test.each([
    ["the request is late", delay({ ...round, byMs: 800 }), {}, 60],
    ["a copy of it is late", duplicate({ ...round, to: "C", afterMs: 800 }), {}, 60],
    ["with leases", duplicate({ ...round, nth: 60, afterMs: 800 }), { reads: "lease" } as const, 4510],
  ])("%s: the read is fresh, and only because of the guard", (_name, late, options, crashMs) => {
    const verdicts = [[], [guard]].map((guards) => verdict(late, options, crashMs, guards));
    expect(verdicts).toEqual(["linearizable", "violation"]);
  });
});

describe("PBFT: a certificate of view 0 is missed by view 1, and reaches view 2", () => {
  const late = (link: string, message: string, nth: number) =>
    delay({ from: link[0]!, to: link[1]!, message, nth, byMs: 5000 });
  // Only D prepares x as number 1. The next primary does not hear of it, and gives x number 3.
  const first = [late("AB", "PrePrepare", 1), late("DA", "Prepare", 1), late("DC", "Prepare", 1)];
  // The null that fills number 1 is not prepared at B, C or D, so view 2 takes D's certificate again.
  const second = [
    ...["AB", "AC", "AD"].map((link) => late(link, "Prepare", 1)),
    ...["CB", "CD", "DC"].map((link) => late(link, "Prepare", 3)),
  ];
  const faults = [...first, late("DB", "ViewChange", 1), ...second, late("AC", "ViewChange", 2)];

  test("the request that now has two numbers is executed once", () => {
    const protocol = pbft({ requests: ["x", "y"] });
    const { states } = simulate({ protocol, network: { latencyMs: 10 }, faults, untilMs: 3000, trace: false });
    expect((states["C"] as PbftState).executed).toEqual(["x", "y", null]);
  });

  test("a request that was made twice is still executed twice", () => {
    const { states } = simulate({ protocol: pbft({ requests: ["x", "x"] }), trace: false });
    expect((states["C"] as PbftState).executed).toEqual(["x", "x"]);
  });
});

test("PBFT: a replica that loses its patience alone waits in the next view until the others come", () => {
  const [patient, hasty] = [400, 50].map((patienceMs) => pbft({ patienceMs }));
  const protocol = { A: patient!, B: patient!, C: patient!, D: hasty! };
  const { states } = simulate({ protocol, faults: [crash("A", { atMs: 0 })], untilMs: 3000, trace: false });
  for (const node of ["B", "C", "D"] as const) expect(states[node]).toMatchObject({ view: 1, executed: ["x"] });
});
