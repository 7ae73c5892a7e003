/** What shrink-run.test.ts and shrink-run.gate.test.ts both use. */
import { crash, linkFault } from "distlab";
import type { SimulateOptions, World } from "distlab";
import { client, oneLeader, server, servers } from "./election";
import type { Mistake, State } from "./election";

const everybody = [...servers, "ann"];

/** Two seconds of late and lost messages and short crashes, then two seconds of calm. */
export function storm(mistake: Mistake | undefined, seed: number): SimulateOptions {
  const crashes = servers.flatMap((node, place) =>
    Array.from({ length: 8 }, (_, round) =>
      crash(node, { event: 3 + 4 * round + ((seed + place) % 4), effects: 9, restartAfterMs: 1 }),
    ),
  );
  const links = linkFault(everybody, everybody, { atMs: 0, untilMs: 2000, loss: 0.2, latencyMs: [1, 200] });
  const protocol = { A: server(mistake), B: server(mistake), C: server(mistake), ann: client(mistake) };
  return { protocol, seed, untilMs: 4000, faults: [links, ...crashes], properties: [oneLeader] } as SimulateOptions;
}

export const stall = { afterMs: 2000, withinMs: 1500 };

export const hasLeader = (world: World): true | string =>
  servers.some((node) => (world.state(node) as State | null)?.role === "leader") || "no leader";
