/** How runs with very many events end. */
import { describe, expect, test } from "vitest";
import type { Protocol } from "../../../lib/base/protocol";
import { simulate } from "../../../lib/sim";

describe("a run ends", () => {
  test("with a million events without time passing, and says so", () => {
    const loop: Protocol<null, "again"> = {
      name: "loop",
      members: ["A"],
      start(_self, _saved, out) {
        out.send("A", "again");
        return null;
      },
      onMessage: (_state, _message, _from, out) => out.send("A", "again"),
    };
    const run = simulate({ protocol: loop, trace: false });
    expect([run.why, run.endedAtMs]).toEqual(["events", 0]);
    expect(run.notes[0]).toContain("1000000 events happened at 0 ms without any time passing");
  });

  test("not at a timer that was cancelled or set again, nor do such timers pile up", () => {
    const resetting: Protocol<null, "ping", "idle"> = {
      name: "resetting",
      members: ["A", "B"],
      start(self, _saved, out) {
        if (self === "A") out.send("B", "ping");
        return null;
      },
      onMessage(_state, _message, from, out) {
        out.setTimer("idle", [5000, 5000]);
        if (out.localTime < 1000) out.send(from, "ping");
        else out.cancelTimer("idle");
      },
      onTimer() {},
    };
    const run = simulate({ protocol: resetting, network: { latencyMs: 0.01 }, trace: false });
    expect(run.events).toBeGreaterThan(90_000);
    // The one that pinged last still has its timer set.
    expect([run.why, Math.round(run.endedAtMs)]).toEqual(["quiet", 6000]);
  });
});
