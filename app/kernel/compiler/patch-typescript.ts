/** Overrides functions of the TypeScript module that tslab loads. */
import type ts from "typescript";
import { forkAdditions } from "./typescript-fork-shims";

export type TypeScript = typeof ts;

/** Replacements for members of the TypeScript module. Each receives the unmodified module first. */
export interface Overrides {
  readonly createWatchCompilerHost: (typescript: TypeScript, args: unknown[]) => unknown;
  /** The errors that stop these files from being emitted. */
  readonly check: (
    typescript: TypeScript,
    program: ts.Program,
    files: readonly ts.SourceFile[],
  ) => readonly ts.Diagnostic[];
  readonly sys: (typescript: TypeScript) => ts.System;
  readonly transpileModule: (typescript: TypeScript, input: string, options: ts.TranspileOptions) => ts.TranspileOutput;
}

/** Copies the TypeScript module with the overrides applied, since the original's properties are read-only. */
export function withOverrides(typescript: TypeScript, overrides: Overrides): object {
  const replacements = {
    ...forkAdditions(typescript),
    getPreEmitDiagnostics: (program: ts.Program, file: ts.SourceFile) => overrides.check(typescript, program, [file]),
    getPreEmitDiagnosticsOfFiles: (program: ts.Program, files: readonly ts.SourceFile[]) =>
      overrides.check(typescript, program, files),
    sys: overrides.sys(typescript),
    createWatchCompilerHost: (...args: unknown[]) => overrides.createWatchCompilerHost(typescript, args),
    transpileModule: (input: string, options: ts.TranspileOptions) =>
      overrides.transpileModule(typescript, input, options),
  };
  const descriptors = Object.getOwnPropertyDescriptors(typescript) as { [name: string]: PropertyDescriptor };
  for (const [name, value] of Object.entries(replacements)) descriptors[name] = { value, enumerable: true };
  return Object.defineProperties({}, descriptors);
}
