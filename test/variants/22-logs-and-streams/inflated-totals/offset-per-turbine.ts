// Keeps the broker's offset, and skips the readings that a turbine's own offset shows to be counted.
import { sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Reading = { offset: number; turbine: string; kwh: number };

function* count(node: SequentialNode, { offset, turbine, kwh }: Reading): Steps {
  const key = `last/${turbine}`;
  for (;;) {
    const last = yield* node.call<number | null>("db", { kind: "get", key });
    if (last !== null && last >= offset) return;
    const total = (yield* node.call<number | null>("db", { kind: "get", key: turbine })) ?? 0;
    yield* node.call("db", {
      kind: "write",
      values: { [turbine]: total + kwh, [key]: offset },
      expected: { [key]: last },
    });
  }
}

export const server = () =>
  sequential({
    *main(node) {
      let offset = yield* node.call<number>("broker", { kind: "committed" });
      for (;;) {
        const readings = yield* node.call<Reading[]>("broker", { kind: "fetch", from: offset });
        for (const reading of readings) yield* count(node, reading);
        offset += readings.length;
        if (readings.length === 0) yield* node.sleep(250);
        else yield* node.call("broker", { kind: "commit", offset });
      }
    },
  });
