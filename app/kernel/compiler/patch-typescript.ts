/** Overrides functions of the TypeScript module that tslab loads. */
import type ts from "@tslab/typescript-for-tslab";

export type TypeScript = typeof ts;

/** Replacements for members of the TypeScript module. Each receives the unmodified module first. */
export interface Overrides {
  readonly createWatchCompilerHost: (typescript: TypeScript, args: unknown[]) => unknown;
  readonly sys: (typescript: TypeScript) => ts.System;
  readonly transpileModule: (typescript: TypeScript, input: string, options: ts.TranspileOptions) => ts.TranspileOutput;
}

/** Copies the TypeScript module with the overrides applied, since the original's properties are read-only. */
export function withOverrides(typescript: TypeScript, overrides: Overrides): object {
  const replacements = {
    sys: overrides.sys(typescript),
    createWatchCompilerHost: (...args: unknown[]) => overrides.createWatchCompilerHost(typescript, args),
    transpileModule: (input: string, options: ts.TranspileOptions) =>
      overrides.transpileModule(typescript, input, options),
  };
  const descriptors = Object.getOwnPropertyDescriptors(typescript) as { [name: string]: PropertyDescriptor };
  for (const [name, value] of Object.entries(replacements)) descriptors[name] = { value, enumerable: true };
  return Object.defineProperties({}, descriptors);
}
