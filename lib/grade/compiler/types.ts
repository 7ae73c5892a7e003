/**
 * The type of the TypeScript compiler, which is passed as a parameter because Node and browsers load it differently.
 */
import type ts from "@tslab/typescript-for-tslab";

/** The TypeScript module that ships with tslab: the only version available both in Node and in the browser. */
export type Compiler = typeof ts;

/** A range of a source text, as UTF-16 offsets, and what is wrong there. */
export interface SourceFinding {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}
