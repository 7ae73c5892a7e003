/** What a test needs to start the built command line in a process. */
import { join } from "node:path";

export const root = join(import.meta.dirname, "../../..");
export const main = join(root, "app/dist/cli/main.js");

/** With Node's cache of compiled JavaScript, which app/bin/distlab.mjs turns on before it loads `main`. */
export const env = { ...process.env, NODE_COMPILE_CACHE: join(root, "node_modules/.cache/distlab") };
