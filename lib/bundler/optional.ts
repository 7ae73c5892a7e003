/** Loads optional dependencies. The course installs them all, but the standalone library comes without them. */
import { createRequire } from "node:module";

/** Requires a package or a file, or returns undefined if it is missing. Any other failure to load it is thrown. */
export function requireIfPresent(resolveFrom: string, name: string): unknown {
  try {
    return createRequire(resolveFrom)(name);
  } catch (error) {
    const { code, message } = error as { readonly code?: unknown; readonly message?: unknown };
    if (code !== "MODULE_NOT_FOUND" || !String(message).includes(`'${name}'`)) throw error;
    return undefined;
  }
}

/**
 * Requires a package, or throws an error with installation advice if the package is missing.
 * @param resolveFrom a file that can import the package
 * @param advice what needs the package, and how to get it
 */
export function requireOptional(resolveFrom: string, name: string, advice: string): unknown {
  const loaded = requireIfPresent(resolveFrom, name);
  if (loaded === undefined) throw new Error(`the package ${name} is not installed; ${advice}`);
  return loaded;
}
