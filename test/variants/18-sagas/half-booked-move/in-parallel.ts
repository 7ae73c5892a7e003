// Asks both suppliers at once, and gives up on them after 300 ms.
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *book({ job }: { job: string }, node) {
        const both = (kind: string) =>
          node.all(["vans", "crews"].map((name) => node.call<boolean>(name, { kind, job })));
        const replies = yield* node.within(300, both("reserve"), [false]);
        const value = replies.includes(false) ? "failed" : "booked";
        const outcome = yield* node.call<string>("db", { kind: "putIfAbsent", key: job, value });
        if (outcome === "failed") yield* both("close");
        return outcome;
      },
    },
  });
