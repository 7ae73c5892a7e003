/** No narrator of a chapter says anything false about the chapter's run, or about a few runs with faults. */
import { narrate } from "distlab";
import { describe, expect, test } from "vitest";
import { stories } from "./chapters";
import { expectTruth, faultyRuns } from "./judge";
import { runOf } from "./shown";

for (const story of stories) {
  const { chapter, cell } = story;
  describe(`${chapter} ${cell}`, () => {
    test("the chapter's run has a few stops and a thing to try; it and eight runs with faults are told truly", () => {
      const shown = runOf(chapter, cell);
      const { stops, end } = narrate(shown.run, shown.narrator);
      const text = stops.map((stop) => stop.text).join("\n");
      expect([stops.length >= 5 && stops.length <= 14, shown.narrator.challenge?.isMet(end)], text).toEqual([
        true,
        false,
      ]);
      expectTruth(story, [shown.run, ...faultyRuns(shown.run, 8, story.vary)], shown.narrator);
    });
  });
}
