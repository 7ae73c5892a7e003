/**
 * Protocols with one mistake each, for a checker to find in lessons, tests and benchmarks. The protocols that they
 * are derived from are correct.
 */
import type { BrokenProtocol } from "./broken-protocol";
import * as commitment from "./commitment";
import * as consensus from "./consensus";
import * as elections from "./elections";
import * as services from "./services";

export type { BrokenProtocol } from "./broken-protocol";

/** All deliberately broken protocols, each with the property that it violates. */
export const brokenProtocols: readonly BrokenProtocol[] = [
  ...Object.values(elections),
  ...Object.values(consensus),
  ...Object.values(commitment),
  ...Object.values(services),
];
