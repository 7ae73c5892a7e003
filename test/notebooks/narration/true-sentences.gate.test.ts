/** No narrator of a chapter says anything false: with faults, without each guard, and with edited rules. */
import { narrate, simulate, withoutGuards } from "distlab";
import type { Narrator, Run } from "distlab";
import { describe, expect, test } from "vitest";
import { stories } from "./chapters";
import { judge, withRandomFaults } from "./judge";
import { runOf, type NarratedRun } from "./shown";

const trafficOf = ({ trace, states }: Run): string =>
  JSON.stringify([trace.events.filter(({ kind }) => kind !== "save"), states]);

for (const story of stories) {
  const { chapter, cell, guards, edits } = story;
  const faultyRuns = ({ run }: NarratedRun, count: number, vary = story.vary): Run[] =>
    Array.from({ length: count }, (_, seed) => simulate({ ...withRandomFaults(run, seed), ...vary?.(seed) }));

  function expectTruth(runs: readonly Run[], narrator: Narrator): void {
    const results = runs.map((run) => judge(run, narrator, story));
    expect(results.flatMap(({ wrong }) => wrong).slice(0, 12)).toEqual([]);
    const believed = results.flatMap((result) => result.believed);
    const sum = (field: "sentences" | "altered"): number => results.reduce((total, result) => total + result[field], 0);
    if (process.env["DISTLAB_STOPS"])
      console.log(
        `${runs.length} runs, ${sum("sentences")} true sentences; ${believed.length} of ${sum("altered")} altered ones believed`,
      );
    expect(believed.length / sum("altered"), [...new Set(believed)].slice(0, 12).join("\n")).toBeLessThan(0.05);
  }

  describe(`${chapter} ${cell}`, () => {
    test("the chapter's run has a few stops and a thing to try; it and eight runs with faults are told truly", () => {
      const shown = runOf(chapter, cell);
      const { stops, end } = narrate(shown.run, shown.narrator);
      const text = stops.map((stop) => stop.text).join("\n");
      expect([stops.length >= 5 && stops.length <= 14, shown.narrator.challenge?.isMet(end)], text).toEqual([
        true,
        false,
      ]);
      expectTruth([shown.run, ...faultyRuns(shown, 8)], shown.narrator);
    });

    test("100 different runs with faults, and without each guard", { tags: "release", timeout: 120_000 }, () => {
      const shown = runOf(chapter, cell);
      const runs = [...new Map(faultyRuns(shown, 130).map((run) => [trafficOf(run), run])).values()].slice(0, 100);
      expect(runs.length).toBe(100);
      expectTruth(runs, shown.narrator);
      for (const guard of guards) {
        const changed = runs.flatMap((run) => {
          const protocol = Object.fromEntries(
            run.nodes.map((node) => [node, withoutGuards(run.protocols[node]!, [guard])]),
          );
          const weakened = simulate({ ...run.options, protocol });
          return trafficOf(weakened) === trafficOf(run) ? [] : weakened;
        });
        expect(changed.length, `runs that change without “${guard}”`).toBeGreaterThan(0);
        expectTruth(changed, shown.narrator);
      }
    });

    test("with two edits of the rule", { tags: "release", timeout: 120_000 }, () => {
      expect(edits.length).toBeGreaterThanOrEqual(2);
      const unedited = runOf(chapter, cell);
      const plainRuns = [unedited.run, ...faultyRuns(unedited, 30, () => ({}))];
      for (const edit of edits) {
        const { run, narrator } = runOf(chapter, cell, [edit]);
        const runs = plainRuns.map(({ options }) =>
          simulate({ ...options, protocol: run.options.protocol, onFailure: "report" }),
        );
        expect(
          runs.some((one, index) => trafficOf(one) !== trafficOf(plainRuns[index]!)),
          `“${edit[1]}” changes a run`,
        ).toBe(true);
        expectTruth(runs, narrator);
      }
    });
  });
}
