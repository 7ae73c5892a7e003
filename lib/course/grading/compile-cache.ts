/** Node's cache of compiled JavaScript. It spares each check the parsing of TypeScript and the library. */
import { existsSync } from "node:fs";
import nodeModule from "node:module";
import { join } from "node:path";

/**
 * Applies to the files that this thread loads from now on. The cache is in the course's folder, because another user
 * could write to Node's default, the temporary folder. Node does without it if that folder is read-only. An installed
 * package, which lacks the build script, gets no cache, since nothing may be written into it.
 */
export function enableCompileCache(root: string): void {
  if (existsSync(join(root, "app/bin/build.mjs")))
    nodeModule.enableCompileCache(join(root, "node_modules/.cache/distlab"));
}

/** Node writes the cache when a thread ends normally, which a judge and the compiler never do. */
export const saveCompileCache = (): void => nodeModule.flushCompileCache();
