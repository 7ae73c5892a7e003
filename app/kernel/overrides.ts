/** Overrides functions of the TypeScript module that tslab loads. */
import type ts from "@tslab/typescript-for-tslab";

export type TypeScript = typeof ts;

/** Functions of the compiler that tslab shall see instead of the real ones. */
export interface Overrides {
  readonly createWatchCompilerHost: (real: TypeScript, args: unknown[]) => unknown;
  readonly sys: (real: TypeScript) => ts.System;
  readonly transpileModule: (real: TypeScript, input: string, options: ts.TranspileOptions) => ts.TranspileOutput;
}

/** The compiler's module with some functions replaced. A copy, because the module's own properties are fixed. */
export function withOverrides(real: TypeScript, overrides: Overrides): object {
  const replaced = {
    sys: overrides.sys(real),
    createWatchCompilerHost: (...args: unknown[]) => overrides.createWatchCompilerHost(real, args),
    transpileModule: (input: string, options: ts.TranspileOptions) => overrides.transpileModule(real, input, options),
  };
  const descriptors = Object.getOwnPropertyDescriptors(real) as { [name: string]: PropertyDescriptor };
  for (const [name, value] of Object.entries(replaced)) descriptors[name] = { value, enumerable: true };
  return Object.defineProperties({}, descriptors);
}
