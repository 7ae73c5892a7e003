/** Lists of option names, which earlier releases exported. The library itself uses ../options/table.ts. */
import { seedsOptions } from "../seeds/options";

/** The names of the options of `checkSeeds`. */
export const namesForSeeds: readonly string[] = Object.keys(seedsOptions);

/** The keys of `Options`. The compiler checks that none is missing or extra. */
export function optionNames<Options>(names: { readonly [Name in keyof Required<Options>]: true }): readonly string[] {
  return Object.keys(names);
}
