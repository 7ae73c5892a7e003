// Stores each supplier's first reply, so that all runs of the handler reach the same outcome.
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *book({ job }: { job: string }, node) {
        for (const supplier of ["crews", "vans"]) {
          const value = yield* node.call<boolean>(supplier, { kind: "reserve", job });
          if (yield* node.call<boolean>("db", { kind: "putIfAbsent", key: `${job}/${supplier}`, value })) continue;
          yield* node.call("crews", { kind: "close", job });
          yield* node.call("vans", { kind: "close", job });
          return "failed";
        }
        return "booked";
      },
    },
  });
