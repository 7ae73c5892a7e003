/** An hour in the life of a Raft cluster: seven servers, ten clients, and something breaks every ten seconds. */
import { expect, test } from "vitest";
import { checkLinearizable, models } from "distlab";
import { raftHour } from "../../../bench/protocols/raft-hour";
import { isSoak } from "../../search/search";

/** The whole hour takes as long as many seeds. */
const minutes = isSoak ? 60 : 10;

test(`${minutes} minutes with a fault every ten seconds: 100 operations a second, over 95% answered, all linearizable`, () => {
  const { counts, history, why } = raftHour(minutes);
  const answered = history.filter(({ returned }) => returned !== undefined).length;
  expect(why).toBe("time");
  expect(history.length).toBeGreaterThan(minutes * 6000);
  expect(answered / history.length).toBeGreaterThan(0.95);
  // What was lost by the network or found its receiver down: the troubles did something.
  expect(counts.lost).toBeGreaterThan((minutes * 10_000) / 60);
  // The limit is there for a search that never ends; a machine that is busy must not turn a right history into an unknown one.
  expect(checkLinearizable(history, models.keyValue(), { timeLimitMs: 240_000 }).verdict).toBe("linearizable");
});
