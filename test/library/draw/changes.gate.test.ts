/** What each node shows after each event, also of a run that begins as another does. */
import { expect, test } from "vitest";
import { changes, replayFrom } from "../../../lib/draw/space/changes";
import { raft } from "../../../lib/protocols/raft/complete";
import { simulate } from "../../../lib/sim";

test("a run that begins as another does shows the same, whether the beginning is replayed or taken over", () => {
  for (const seed of [1, 2, 3]) {
    const options = { protocol: raft({ members: 3 }), untilMs: 12_000, seed } as const;
    const original = simulate(options);
    const { events } = original.trace;
    expect(events.length).toBeGreaterThan(1000);
    for (const atMs of [0.5, 5000, 9000, 11_999]) {
      const faults = [{ kind: "crash", node: "B", atMs }] as const;
      const [taken, replayed] = [simulate({ ...options, faults }), simulate({ ...options, faults })];
      const same = events.findIndex(({ at }) => at >= atMs);
      replayFrom(original, taken, same < 0 ? events.length : same);
      expect(changes(taken)).toEqual(changes(replayed));
      // What was taken over is the very same.
      if (atMs > 1) expect(changes(taken)[0]).toBe(changes(original)[0]);
    }
  }
});
