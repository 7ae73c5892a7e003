/**
 * Repair: the half-booked move.
 *
 * The program took a timeout for a refusal, and did not undo the step that had timed out. Also, two runs of the
 * handler can get different replies, so the outcome is decided once, in the database, before anything is undone. Every
 * run that finds "failed" closes the job at both suppliers, which also stops reservations that are still on their way.
 */
import { sequential } from "distlab";

export const server = () =>
  sequential({
    requests: {
      *book({ job }: { job: string }, node) {
        const hasVan = yield* node.call<boolean>("vans", { kind: "reserve", job });
        const hasCrew = hasVan && (yield* node.call<boolean>("crews", { kind: "reserve", job }));
        const outcome = yield* node.call<string>("db", {
          kind: "putIfAbsent",
          key: job,
          value: hasCrew ? "booked" : "failed",
        });
        if (outcome === "failed") {
          for (const supplier of ["vans", "crews"]) yield* node.call(supplier, { kind: "close", job });
        }
        return outcome;
      },
    },
  });
