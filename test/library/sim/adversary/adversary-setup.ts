/** What adversary.test.ts and adversary.gate.test.ts both use. */
import { adversary, raft, simulate, withClients } from "distlab";
import type { AdversaryOptions, Run } from "distlab";
import { lazy } from "../../../support/lazy";

export const servers = ["A", "B", "C"];
const operations = Array.from({ length: 8 }, (_, index) => ({ kind: "put" as const, key: "x", value: `${index}` }));
export const protocol = withClients(raft({ members: 3 }), { Ann: { operations, pauseMs: [0, 300] } });
export const seeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
export const runOf = (seed: number, options: AdversaryOptions = {}): Run =>
  simulate({ protocol, seed, untilMs: 3000, faults: adversary({ servers, untilMs: 2000, ...options }) });
export const runs = lazy(() => seeds(60).map((seed) => runOf(seed)));
export const faultsOf = ({ options }: Run) => options.faults!;
