/** What remote-call.test.ts and remote-call.gate.test.ts both use. */
import { explore, remoteCall } from "distlab";
import type { Exploration } from "distlab";
import { atMostOnce, noLie } from "../../../lib/protocols/services/remote-call";

export const everything = (remember: "nowhere" | "on disk", knockedOut: readonly string[] = []): Exploration =>
  explore({
    protocol: remoteCall({ calls: [{ pay: 30 }, { pay: 12 }], attempts: 2, remember }),
    nodes: ["client", "server"],
    properties: [atMostOnce, noLie],
    faults: { drops: 1, duplicates: 1, crashes: 2, restarts: 2 },
    firings: 3,
    knockedOut,
  });
