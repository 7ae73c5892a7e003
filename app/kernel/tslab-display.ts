/**
 * Loads what cells get for `require("tslab")`, without the compiler, which that module imports only for its version.
 */
import Module, { createRequire } from "node:module";
import type { DisplayContent } from "./tslab";
import { versions } from "./versions";

/** @param write receives the output of tslab's `display`, and of the library's `show` */
export function loadTslabDisplay(write: (content: DisplayContent, update: boolean) => void): unknown {
  const load = createRequire(createRequire(import.meta.url).resolve("tslab"));
  const stubs = {
    "@tslab/typescript-for-tslab": { version: versions().typescript },
    "./converter": {},
    "./inspect": {},
  };
  for (const [name, exports] of Object.entries(stubs)) {
    load.cache[load.resolve(name)] = Object.assign(new Module(name), { exports, loaded: true });
  }
  try {
    (load("./jupyter") as { lastWriteDisplayData: unknown }).lastWriteDisplayData = write;
    return load("./public");
  } finally {
    for (const name of Object.keys(stubs)) delete load.cache[load.resolve(name)];
  }
}
