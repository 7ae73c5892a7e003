/** A search that cannot end says why, and a limit also ends a search between two states. */
import { always, canAlwaysReach, explore, sequential, service, sometimes } from "distlab";
import type { Protocol } from "distlab";
import { describe, expect, test } from "vitest";

describe("a server that calls a database, on a persistent network", () => {
  const db = service({ state: { rows: 0 }, once: true, requests: { add: (state) => ++state.rows, get: () => 0 } });
  function search(request: "add" | "get", maxRows: number, once = false) {
    const api = sequential({
      once,
      requests: {
        *hook() {
          yield* db.at("db")[request]();
        },
      },
    });
    const client = sequential(function* () {
      yield* api.at("api").hook();
    });
    const fewRows = always<{ rows: number }>("few rows", (world) => world.state("db")!.rows <= maxRows);
    return explore({ protocol: { client, api, db }, network: "persistent", properties: [fewRows] });
  }

  test("stops by itself, and names the server, the request and the fix", () => {
    const { stoppedBy, holds, advice, distinct } = search("get", 0);
    expect([stoppedBy, holds]).toEqual(["repeats", false]);
    expect(advice).toMatch(/^api runs client's request hook again .* Write `once: true` in api's/);
    expect(distinct).toBeLessThan(1000);
  });

  test("still shows what the repeats break", () => {
    const { violation, advice } = search("add", 10);
    expect([violation?.property, advice]).toEqual(["few rows", undefined]);
  });

  test("ends with once: true", () => {
    expect(search("add", 1, true)).toMatchObject({ complete: true, holds: true });
  });
});

describe.each([
  [{ states: 100 }, "states"],
  [{ milliseconds: 1 }, "time"],
])("the limit %o", (limits, stoppedBy) => {
  type Bits = { bits: number };
  /** Each node makes this many choices at its start, and in its only step. */
  const chooser = (atStart: number, inStep: number): Protocol<Bits, null, "go"> => {
    const draw = (count: number, choose: (options: number[]) => number): number =>
      Array.from({ length: count }, () => choose([0, 1])).reduce((bits, bit) => 2 * bits + bit, 0);
    return {
      name: "chooser",
      start(_self, _saved, out) {
        out.setTimer("go", [1, 1]);
        return { bits: draw(atStart, (options) => out.choose(options)) };
      },
      onMessage() {},
      onTimer: (state, _timer, out) => void (state.bits = draw(inStep, (options) => out.choose(options))),
    };
  };
  const properties = [
    sometimes<Bits>("zero", (world) => world.state("A")!.bits === -1),
    canAlwaysReach<Bits>("one", (world) => world.state("A")!.bits === 1),
  ];

  test.each([
    ["a step with 2^40 outcomes", chooser(0, 40), 1],
    ["2^40 initial states", chooser(4, 0), 10],
  ])("ends %s, and nothing is decided", (_what, protocol, nodes) => {
    const found = explore({ protocol, nodes, properties, limits });
    expect(found.stoppedBy).toBe(stoppedBy);
    expect(found.verdicts.map(({ outcome }) => outcome)).toEqual(["unknown", "unknown"]);
  });
});
