/** Plays the reader of each narrated run, with changes from the page's menus. No change is written down here. */
import { narrate } from "distlab";
import { describe, expect, test } from "vitest";
import { endOf, pendingAt } from "../../../lib/draw/narration/is-outcome-final";
import { stories } from "./chapters";
import { begin, findings, make, offered, sampleOf, variantsOf, type Played } from "./played";
import { runOf } from "./shown";

function isMet({ changed: { run }, narrator }: Played): boolean {
  const end = endOf(run, narrator);
  return narrator.challenge!.isMet(end) && pendingAt(run, narrator, end) === undefined;
}

/** Searches forwards from a stop, with the task's kinds of action. */
function canBeDone(played: Played, stop: number, depth: number): boolean {
  if (depth === 0) return isMet(played);
  const since = played.changed.changes.at(-1)?.at ?? 0;
  const menus = offered(played, stop).filter(({ at }) => at >= since);
  return played.narrator.challenge!.actions!.some((action) =>
    menus.some((change) => change.kind === action && canBeDone(make(played, change), stop, depth - 1)),
  );
}

for (const story of stories) {
  const { chapter, cell, solution } = story;
  describe(`${chapter} ${cell}`, () => {
    test("no word is false after one or two changes, a moved control or an edit", async () => {
      const plain = begin(runOf(chapter, cell));
      const variants = await variantsOf(story, plain);
      const sample = sampleOf(plain, variants, Number(process.env["DISTLAB_RUNS"] ?? 16));
      expect(findings(story, [plain, ...variants], sample)).toEqual([]);
    });

    test("the story settles, and its task can be done from its stop with its actions", () => {
      const plain = begin(runOf(chapter, cell));
      const { actions, from = /^/ } = plain.narrator.challenge!;
      const { stops, isSettled } = narrate(plain.run, plain.narrator);
      const stop = stops.findIndex(({ text }) => from.test(text));
      expect({ isSettled, hasActions: actions !== undefined, hasStop: stop >= 0 }).toEqual({
        isSettled: true,
        hasActions: true,
        hasStop: true,
      });
      const chosen = plain.settings.filter(([label, value]) =>
        solution.some(({ click, choose, isControl }) => isControl && click.test(label) && choose === String(value)),
      );
      expect(canBeDone(begin(runOf(chapter, cell, [], chosen)), stop, solution.length - chosen.length)).toBe(true);
    });
  });
}
