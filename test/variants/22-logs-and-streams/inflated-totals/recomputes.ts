// Stores no offset: after a restart it adds up the log from the start, and only ever raises a total.
import { sequential } from "distlab";

type Reading = { offset: number; turbine: string; kwh: number };

export const server = () =>
  sequential({
    *main(node) {
      const sums: { [turbine: string]: number } = {};
      for (let from = 0; ;) {
        const readings = yield* node.call<Reading[]>("broker", { kind: "fetch", from });
        if (readings.length === 0) yield* node.sleep(250);
        from += readings.length;
        for (const { turbine, kwh } of readings) {
          const sum = (sums[turbine] = (sums[turbine] ?? 0) + kwh);
          for (;;) {
            const total = yield* node.call<number | null>("db", { kind: "get", key: turbine });
            if ((total ?? 0) >= sum) break;
            yield* node.call("db", { kind: "write", values: { [turbine]: sum }, expected: { [turbine]: total } });
          }
        }
      }
    },
  });
