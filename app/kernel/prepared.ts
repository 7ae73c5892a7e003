/** A cell when it has been compiled: plain data, so that another worker, or another machine, can run it. */
import type { Diagnostic, SideOutput } from "tslab/dist/converter";
import type { CodeFile } from "../../lib/lines/model";

/** The source maps and exports of emitted JavaScript. The maps stay unparsed JSON, since few are ever needed. */
export interface Emitted {
  /** From the CommonJS that runs to the ES module that the compiler emitted. */
  readonly toModule: string;
  /** From that ES module to the TypeScript, in base64; undefined when the compiler gave no map. */
  readonly toSource: string | undefined;
  /** What the source exports: for a cell, the names that it declares. */
  readonly exported: readonly string[];
}

/** A cell that may run. */
export interface CompiledCell {
  readonly kind: "code";
  /** CommonJS; undefined when nothing is left to run, as with a cell of types only. */
  readonly output: string | undefined;
  /** The source and its counter sites, if the output is instrumented. */
  readonly written?: CodeFile;
  /** The output's source maps and exports. */
  readonly emitted: Emitted | undefined;
  /** The notebook's declarations after this cell, as a .d.ts file. */
  readonly declarations: string;
  /** True when the code has to run in an async function. */
  readonly isAsync: boolean;
  /** The property of `exports` that holds the cell's last value, if its last statement is an expression. */
  readonly resultName: string | undefined;
  /** The values that the cell declares. */
  readonly declared: readonly string[];
  /** Other TypeScript and JavaScript files below the root that the cell imports, compiled. */
  readonly sideOutputs: readonly SideOutput[];
}

export interface RejectedCell {
  readonly kind: "diagnostics";
  readonly diagnostics: readonly Diagnostic[];
}

/** The result of compiling a cell: code to run, diagnostics, shell commands, or nothing. */
export type PreparedCell =
  | CompiledCell
  | RejectedCell
  | { readonly kind: "commands"; readonly commands: readonly string[] }
  | { readonly kind: "nothing" };
