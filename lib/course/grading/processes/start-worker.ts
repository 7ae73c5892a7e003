/** The entry point of the worker thread of judge-process.ts. It loads worker.ts with the library as one file. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { enableCompileCache, saveCompileCache } from "../compile-cache";

const dist = join(__dirname, "..", "..", "..");
enableCompileCache(join(dist, "..", ".."));
(createRequire(__filename)(join(dist, "bundled", "library.cjs")) as { serveTasks(): void }).serveTasks();
saveCompileCache();
