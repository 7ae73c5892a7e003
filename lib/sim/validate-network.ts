/** Validates a simulation's network options. */
import type { NodeId } from "../protocol";
import { checkLatency } from "./latency";
import { checkBoolean, checkChance, refuseUnknown, checkPositive, checkTime, OptionError } from "../options/errors";
import type { LinkOptions, NetworkOptions } from "./options";

const linkOptions: { readonly [Name in keyof Required<LinkOptions>]: (option: string, value: unknown) => void } = {
  latencyMs: checkLatency,
  loss: checkChance,
  duplication: checkChance,
  corruption: checkChance,
  reordering: checkChance,
  reorderingMs: checkTime,
  ordered: checkBoolean,
  bandwidthBytesPerMs: (option, value) => {
    if (value !== Infinity) checkPositive(option, value);
  },
};

export function checkNetwork(network: NetworkOptions, nodes: readonly NodeId[]): void {
  if (typeof network !== "object" || network === null) {
    throw new OptionError("network", network, "an object: { latencyMs, loss, … }");
  }
  const { links = {}, countBytes = false, ...everywhere } = network;
  checkBoolean("network.countBytes", countBytes);
  checkLink(everywhere, "network", ["links", "countBytes"]);
  for (const [name, options] of Object.entries(links)) {
    const [from = "", to = "", ...rest] = name.split("->");
    if (rest.length > 0 || !nodes.includes(from) || !nodes.includes(to)) {
      throw new OptionError("network.links", name, `"FROM->TO" with two of the nodes ${nodes.join(", ")}`);
    }
    checkLink({ ...everywhere, ...options }, `network.links["${name}"]`);
  }
}

/** @param others further option names that are allowed in the same object */
export function checkLink(link: LinkOptions, path: string, others: readonly string[] = []): void {
  refuseUnknown(path, link, [...Object.keys(linkOptions), ...others]);
  for (const [name, value] of Object.entries(link)) {
    if (value !== undefined) linkOptions[name as keyof LinkOptions](`${path}.${name}`, value);
  }
  if (link.ordered === true && (link.reordering ?? 0) > 0) {
    throw new OptionError(
      `${path}.reordering`,
      link.reordering,
      "0 if ordered is true, because the two contradict each other",
    );
  }
}
