/**
 * Repair: the inflated totals.
 *
 * The total and the offset were stored in two steps, so a crash between them made the server count a reading again.
 * Now both change in one write. That write also names the offset that it expects, so a late write from before a crash
 * is refused, and so is a write that such a late one has overtaken.
 */
import { sequential } from "distlab";

type Reading = { offset: number; turbine: string; kwh: number };

export const server = () =>
  sequential({
    *main(node) {
      for (;;) {
        const next = yield* node.call<number | null>("db", { kind: "get", key: "next" });
        const [reading] = yield* node.call<Reading[]>("broker", { kind: "fetch", from: next ?? 0 });
        if (reading === undefined) {
          yield* node.sleep(250);
          continue;
        }
        const { offset, turbine, kwh } = reading;
        const total = (yield* node.call<number | null>("db", { kind: "get", key: turbine })) ?? 0;
        const values = { [turbine]: total + kwh, next: offset + 1 };
        yield* node.call("db", { kind: "write", values, expected: { next } });
      }
    },
  });
