/** Legacy names of renamed exports, so that programs written for earlier releases keep working. */
export type { Handle as Made } from "../grade/realm/answer";
export type { ScriptCommand as Wish } from "../model/clients";
export type { roles } from "../sim/validate-faults";
export { swarm as weather } from "../seeds/swarm";
export type { SwarmOptions as WeatherOptions } from "../seeds/swarm";
