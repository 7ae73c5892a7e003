/** Makes one script of many files, with esbuild. It is loaded when it is first needed. */
import { requireOptional } from "./optional";

type Options = { readonly [option: string]: unknown };

/** The part of esbuild that is used. */
interface Bundler {
  buildSync(options: Options): { readonly outputFiles: readonly { readonly text: string }[] };
  stop(): unknown;
}

/** Set while a build runs. It stays set if an interrupt ends the cell meanwhile: then no `finally` runs. */
let busy: Bundler | undefined;

/** @param from a file that can import esbuild */
export function scriptOf(from: string, options: Options): string {
  // The answer that nobody waited for would be taken for that of the next build.
  busy?.stop();
  busy = requireOptional(from, "esbuild", "a player needs it: npm install esbuild") as Bundler;
  try {
    // The paths of the course's own configuration would lead to the library's sources.
    const always = { bundle: true, write: false, tsconfigRaw: {}, logLevel: "silent" };
    return busy.buildSync({ ...always, ...options }).outputFiles[0]!.text;
  } finally {
    busy = undefined;
  }
}
