/** Names that earlier releases offered. Programs that use them keep working; the chapters use the present ones. */
export type { Handle as Made } from "../grade/realm/answer";
export { swarm as weather } from "../seeds/swarm";
export type { SwarmOptions as WeatherOptions } from "../seeds/swarm";
