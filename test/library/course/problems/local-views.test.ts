/** The model checker settles every claim of every scene of "You are this node", from the claim's words. */
import { describe, expect, test } from "vitest";
import { figure } from "../../../../lib";
import { expectExactClaims, factsOf, isAmong, possible, sample, scenes, storyOf } from "./local-views-oracle";
import type { Fields } from "./local-views-oracle";

describe.each(scenes)("$name", ({ kind, scene, given, right }) => {
  test("its runs look the same from the seat, and each possible claim is true at the end of its run", () => {
    for (const script of scene.runs) expect(storyOf(scene, script)).toEqual(storyOf(scene, scene.runs[0]!));
    expect(given.claims).toEqual(expect.arrayContaining(scene.misjudged.split(" ")));
    for (const claim of right) {
      const explanation = kind.explain(given, claim);
      const run = explanation.run!();
      // A node that ends down is judged by its state just before the crash.
      const { states } = figure.moment(run, "end");
      const before = (node: string) => {
        const crash = run.trace.events.findLast((event) => event.kind === "crash" && event.node === node);
        return crash && figure.moment(run, crash.at - 1).states[node];
      };
      expect(
        isAmong(
          factsOf((node) => (states[node] ?? before(node)) as Fields),
          claim,
        ),
        claim,
      ).toBe(true);
      const { wide, narrow = wide } = explanation.figure.toAnimation([])[0]!;
      expect(Number(/ width="(\d+)"/.exec(narrow)![1]), claim).toBeLessThanOrEqual(360);
    }
  });
});

test.each(scenes.filter(({ name }) => sample.has(name)))(
  "$name: explore finds exactly the possible claims, and refutes none that is called certain",
  expectExactClaims,
);

test("the oracle notices a coordinator that commits without all votes", () => {
  const { scene } = scenes.find(({ name }) => name === "voted-no")!;
  expect(possible(scene, ["P2 has committed"], -1, ["commits only if all have voted yes"])).toHaveLength(1);
});
