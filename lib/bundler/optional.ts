/** Packages that only some parts of the library need. The course has them all; the library by itself comes without them. */
import { createRequire } from "node:module";

/**
 * @param from a file that can import the package
 * @param advice what needs the package, and how to get it
 */
export function requireOptional(from: string, name: string, advice: string): unknown {
  try {
    return createRequire(from)(name);
  } catch (error) {
    const { code, message } = error as { readonly code?: unknown; readonly message?: unknown };
    if (code !== "MODULE_NOT_FOUND" || !String(message).includes(`'${name}'`)) throw error;
    throw new Error(`the package ${name} is not installed; ${advice}`, { cause: error });
  }
}
