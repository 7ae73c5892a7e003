/** No narrator of a chapter says anything false: with faults, without each guard, and with edited rules. */
import { simulate, withoutGuards } from "distlab";
import type { Run } from "distlab";
import { describe, expect, test } from "vitest";
import { stories } from "./chapters";
import { expectTruth, faultyRuns } from "./judge";
import { runOf } from "./shown";

const trafficOf = ({ trace, states }: Run): string =>
  JSON.stringify([trace.events.filter(({ kind }) => kind !== "save"), states]);

for (const story of stories) {
  const { chapter, cell, guards, edits } = story;
  describe(`${chapter} ${cell}`, () => {
    test("100 different runs with faults, and without each guard", () => {
      const shown = runOf(chapter, cell);
      const runs = [
        ...new Map(faultyRuns(shown.run, 130, story.vary).map((run) => [trafficOf(run), run])).values(),
      ].slice(0, 100);
      expect(runs.length).toBe(100);
      expectTruth(story, runs, shown.narrator);
      for (const guard of guards) {
        const changed = runs.flatMap((run) => {
          const protocol = Object.fromEntries(
            run.nodes.map((node) => [node, withoutGuards(run.protocols[node]!, [guard])]),
          );
          const weakened = simulate({ ...run.options, protocol });
          return trafficOf(weakened) === trafficOf(run) ? [] : weakened;
        });
        expect(changed.length, `runs that change without “${guard}”`).toBeGreaterThan(0);
        expectTruth(story, changed, shown.narrator);
      }
    });

    test("with two edits of the rule", () => {
      expect(edits.length).toBeGreaterThanOrEqual(2);
      const unedited = runOf(chapter, cell);
      const plainRuns = [unedited.run, ...faultyRuns(unedited.run, 30)];
      for (const edit of edits) {
        const { run, narrator } = runOf(chapter, cell, [edit]);
        const runs = plainRuns.map(({ options }) =>
          simulate({ ...options, protocol: run.options.protocol, onFailure: "report" }),
        );
        expect(
          runs.some((one, index) => trafficOf(one) !== trafficOf(plainRuns[index]!)),
          `“${edit[1]}” changes a run`,
        ).toBe(true);
        expectTruth(story, runs, narrator);
      }
    });
  });
}
