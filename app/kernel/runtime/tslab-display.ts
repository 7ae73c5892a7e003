/** Loads the module that cells get from `require("tslab")`. Its imports of the slow-loading compiler are stubbed. */
import Module, { createRequire } from "node:module";
import type { DisplayContent } from "../compiler/tslab";
import { versions } from "../versions";

/** @param write receives the output of tslab's `display`, and of the library's `show` */
export function loadTslabDisplay(write: (content: DisplayContent, isUpdate: boolean) => void): unknown {
  const tslabRequire = createRequire(createRequire(import.meta.url).resolve("tslab"));
  const stubs = {
    "@tslab/typescript-for-tslab": { version: versions().typescript },
    "./converter": {},
    "./inspect": {},
  };
  for (const [name, exports] of Object.entries(stubs)) {
    tslabRequire.cache[tslabRequire.resolve(name)] = Object.assign(new Module(name), { exports, loaded: true });
  }
  try {
    (tslabRequire("./jupyter") as { lastWriteDisplayData: unknown }).lastWriteDisplayData = write;
    return tslabRequire("./public");
  } finally {
    for (const name of Object.keys(stubs)) delete tslabRequire.cache[tslabRequire.resolve(name)];
  }
}
