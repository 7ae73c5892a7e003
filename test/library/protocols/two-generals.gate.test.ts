/** How often one of two generals attacks alone, over many runs. */
import { describe, expect, test } from "vitest";
import { simulate, twoGenerals } from "distlab";
import { decisions } from "./two-generals-setup";

describe("two generals (Akkoyunlu, Ekanadham and Huber 1975)", () => {
  test("the share of attacks made alone is the loss, within three standard errors, whatever the acknowledgements", () => {
    for (const acknowledgements of [0, 1, 4]) {
      const counts = { attacks: 0, alone: 0 };
      for (let seed = 1; seed <= 4000; seed++) {
        const run = simulate({
          protocol: twoGenerals({ acknowledgements }),
          network: { loss: 0.3 },
          seed,
          trace: false,
        });
        const attacking = decisions(run).filter((decision) => decision === "attack").length;
        if (attacking > 0) counts.attacks += 1;
        if (attacking === 1) counts.alone += 1;
      }
      const error = Math.sqrt((0.3 * 0.7) / counts.attacks);
      expect(Math.abs(counts.alone / counts.attacks - 0.3)).toBeLessThan(3 * error);
    }
  });
});
