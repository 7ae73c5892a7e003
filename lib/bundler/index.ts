/** Bundles many source files into one script, such as the player's. esbuild is loaded on first use. */
import { requireOptional } from "./optional";
import { withCleanUp } from "../step/interrupt";

type BuildOptions = { readonly [option: string]: unknown };

/** The part of esbuild that is used. */
interface Bundler {
  buildSync(options: BuildOptions): { readonly outputFiles: readonly { readonly text: string }[] };
  stop(): unknown;
}

/**
 * Bundles with these esbuild options, and returns the script's text.
 * @param resolveFrom a file that can import esbuild
 */
export function scriptOf(resolveFrom: string, options: BuildOptions): string {
  const bundler = requireOptional(resolveFrom, "esbuild", "a player needs it: npm install esbuild") as Bundler;
  // The empty `tsconfigRaw` disables the course's path aliases, which resolve to the library's sources.
  const defaults = { bundle: true, write: false, tsconfigRaw: {}, logLevel: "silent" };
  let isBuilding = true;
  const build = (): string => {
    try {
      return bundler.buildSync({ ...defaults, ...options }).outputFiles[0]!.text;
    } finally {
      isBuilding = false;
    }
  };
  // Stop esbuild after an interrupted build, or the next build would receive the interrupted one's result.
  return withCleanUp(build, () => isBuilding && bundler.stop());
}
