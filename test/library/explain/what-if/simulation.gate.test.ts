/** Changes to random runs leave what came before them as it was. */
import { expect, test } from "vitest";
import { createRandom, simulate } from "../../../../lib/sim";
import type { Run } from "../../../../lib/sim";
import { momentAt, timeAfter, whatIf } from "../../../../lib/explain/what-if";
import type { Intervention } from "../../../../lib/explain/what-if";
import { randomOptions } from "../../sim/random-options";

/** Everything that a reader could do after an event. */
function possible(run: Run, event: number): readonly Intervention[] {
  const { conditions, underway, cuts } = momentAt(run.trace, timeAfter(run.trace, event));
  const others = (node: string) => run.trace.nodes.filter((other) => other !== node);
  return [
    ...run.nodes.flatMap((node): readonly Intervention[] => {
      const condition = conditions.get(node);
      if (condition === "down") return [{ kind: "restart", node }];
      if (condition === "paused")
        return [
          { kind: "resume", node },
          { kind: "crash", node },
        ];
      return [
        { kind: "crash", node },
        { kind: "pause", node },
        { kind: "clock", node, byMs: -50 },
        ...(others(node).length > 0
          ? ([{ kind: "cut", from: [node], to: others(node), bothWays: true }] as const)
          : []),
      ];
    }),
    ...underway.flatMap(({ id: message }): readonly Intervention[] => [
      { kind: "drop", message },
      { kind: "duplicate", message },
      { kind: "delay", message, byMs: 40 },
    ]),
    ...cuts.map(({ id }): Intervention => ({ kind: "heal", cut: id })),
  ];
}

test("in 100 runs of all sorts, three changes one after the other leave what came before as it was", () => {
  const tried = new Map<string, number>();
  for (let number = 1; number <= 100; number++) {
    const random = createRandom(number, "what if");
    let run = simulate(randomOptions(number));
    for (let turn = 0; turn < 3; turn++) {
      const event = random.index(run.trace.events.length);
      const choices = possible(run, event);
      const change = choices[random.index(choices.length)];
      if (change === undefined) break;
      const other = whatIf(run, event, change);
      // A cut is named by its place in the schedule, which may have changed.
      const before = ({ trace }: Run) =>
        trace.events
          .filter(({ at }) => at < other.atMs)
          .map((each) => (each.kind === "cut" || each.kind === "heal" ? { ...each, id: 0 } : each));
      expect(before(other.run), `run ${number}: ${JSON.stringify(change)} at ${other.atMs}`).toEqual(before(run));
      expect(before(run).length).toBeGreaterThan(event);
      tried.set(change.kind, (tried.get(change.kind) ?? 0) + 1);
      run = other.run;
    }
  }
  expect([...tried.keys()].toSorted()).toEqual([
    "clock",
    "crash",
    "cut",
    "delay",
    "drop",
    "duplicate",
    "heal",
    "pause",
    "restart",
    "resume",
  ]);
});
