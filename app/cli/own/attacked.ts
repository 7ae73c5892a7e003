/** `distlab seeds --adversary`: a user's system with the adversary in place of its own faults. */
import { adversary } from "distlab";
import type { AdversaryOptions, CheckSeedsOptions, ExploreOptions, SimulateOptions } from "distlab";
import { toSimulate } from "./file";
import type { OwnFile } from "./file";

type Bound = NonNullable<ExploreOptions["faults"]>["crashes"];

const total = (bound: Bound = 0): number =>
  typeof bound === "number" ? bound : Object.values(bound).reduce((sum, count) => sum + count, 0);

/** The kinds of fault that `explore` would try, without a limit on their number, except for nodes that stay down. */
function optionsOf({ faults = {}, network, time }: ExploreOptions, simulation: SimulateOptions): AdversaryOptions {
  const { crashes = 0, restarts, drops = 0, duplicates = 0 } = faults;
  const failures = total(crashes) === 0 ? "none" : total(restarts) === 0 ? "stop" : "recovery";
  const isPersistent = network === "persistent";
  const links = {
    loss: isPersistent || drops > 0,
    duplication: isPersistent || duplicates > 0,
    reordering: !simulation.network?.ordered,
  };
  const nodes = Object.keys(simulation.protocol);
  return {
    card: { failures, links, ...(time && { time }) },
    stopsMax: Math.min(total(crashes), nodes.length),
    spared: typeof crashes === "number" ? [] : nodes.filter((node) => !crashes[node]),
  };
}

/** A file with its own function `run` keeps its network, and the adversary follows the protocol's contract card. */
export function attacked(file: OwnFile): CheckSeedsOptions {
  const options = toSimulate(file);
  const setup = file.runIn ? undefined : file.setup;
  return {
    ...options,
    run(seed) {
      const simulation = options.run(seed);
      if (setup === undefined) return { ...simulation, faults: adversary() };
      const ordered = simulation.network?.ordered ?? false;
      return { ...simulation, network: { ordered }, faults: adversary(optionsOf(setup, simulation)) };
    },
  };
}
