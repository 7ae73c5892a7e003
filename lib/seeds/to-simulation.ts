/** Converts options of `explore` to options of `simulate`, so that one description of a system serves both. */
import type { ProtocolOrProtocols } from "../model/node-states";
import type { NetworkOptions, SimulateOptions } from "../sim";
import { withoutGuards } from "../verify/explore";
import type { ExploreOptions, Network } from "../verify/explore";
import { settingOf } from "../verify/explore/options";

/** In asynchronous time a message may take longer than most timers. */
const late: { readonly [network in Network]: NetworkOptions } = {
  unordered: { reordering: 0.3, reorderingMs: 1000 },
  ordered: { ordered: true, latencyMs: [5, 500] },
  persistent: { reordering: 0.3, reorderingMs: 1000, loss: 0.1, duplication: 0.1 },
};

const prompt: { readonly [network in Network]: NetworkOptions } = {
  unordered: {},
  ordered: { ordered: true },
  persistent: { duplication: 0.1 },
};

/**
 * The options of `simulate` for the system that these options of `explore` describe: the same nodes, clients and
 * properties, and faults within the same bounds, at moments that the seed draws. In asynchronous time some messages
 * take up to a second; in synchronous time all take 5 to 15 ms. Options that only bound the search (`firings`,
 * `within`, `limits`) are omitted.
 * @throws RangeError for an option that `explore` does not allow
 * @example
 * const setup = { protocol: changRoberts({ members: 3 }), faults: { duplicates: 1 } };
 * simulate({ ...toSimulation(setup), seed: 7 }).nodes; // → ["A", "B", "C"]
 */
export function toSimulation<Given extends ProtocolOrProtocols>(options: ExploreOptions<Given>): SimulateOptions {
  const { members, protocols, knockedOut, time, network, faults, clients, properties } = settingOf(
    options as unknown as ExploreOptions,
  );
  return {
    protocol: Object.fromEntries(members.map((node, place) => [node, withoutGuards(protocols[place]!, knockedOut)])),
    clients,
    properties,
    network: (time === "asynchronous" ? late : prompt)[network],
    faults,
  };
}
