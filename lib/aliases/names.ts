/** Names that earlier releases offered. Programs that use them keep working; the chapters use the present ones. */
export type { Handle as Made } from "../grade/realm/answer";
export type { ScriptCommand as Wish } from "../model/clients";
export type { roles } from "../sim/validate-faults";
export { swarm as weather } from "../seeds/swarm";
export type { SwarmOptions as WeatherOptions } from "../seeds/swarm";
