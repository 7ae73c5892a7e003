/** The player on many random runs. */
import { describe, expect, test } from "vitest";
import { playerModel } from "../../../lib/draw/player";
import { readModel } from "../../../lib/draw/player/model";
import { statesAt } from "../../../lib/draw/player/playback";
import { election, randomRun } from "./scenes";
import { wrongSteps } from "./player-setup";

describe("states", () => {
  test("at each step are those that the run had", () => {
    expect(wrongSteps(election(), playerModel(election()))).toEqual([]);
    for (let seed = 1; seed <= 80; seed++) {
      expect(wrongSteps(randomRun(seed), playerModel(randomRun(seed))), `seed ${seed}`).toEqual([]);
    }
  });
});

test("150 random runs can be played to their end", () => {
  for (let seed = 1; seed <= 150; seed++) {
    const run = randomRun(seed);
    const model = playerModel(run);
    expect(readModel(model), `seed ${seed}`).toBe(model);
    expect(statesAt(model, model.steps.length - 1)).toHaveLength(run.trace.nodes.length);
    expect(JSON.stringify(model)).not.toContain("null,null");
  }
});
