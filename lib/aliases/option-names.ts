/** A list of option names that earlier releases exported, made from the table. */
import { seedsOptions } from "../seeds/options";

export const namesForSeeds: readonly string[] = Object.keys(seedsOptions);
