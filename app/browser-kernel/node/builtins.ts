/** Registers the polyfills and stubs of Node's modules that cells can import in a browser. */
import * as buffer from "node:buffer";
import * as fs from "node:fs";
import * as promises from "node:fs/promises";
import * as module from "node:module";
import * as os from "node:os";
import * as path from "node:path";
import * as timers from "node:timers";
import * as timersPromises from "node:timers/promises";
import * as url from "node:url";
import * as util from "node:util";
import * as v8 from "node:v8";
import * as vm from "node:vm";
import { absent } from "./absent";
import { registerModule } from "./require";

/** Node modules without a polyfill. They can be imported, but their functions throw. */
const unavailableModules =
  "assert async_hooks child_process cluster crypto dgram dns events http http2 https inspector net readline repl stream tls tty worker_threads zlib";

/** Registers the Node modules with `require`. */
export function registerNodeModules(): void {
  const polyfills: { readonly [name: string]: object } = {
    buffer,
    fs: { ...fs, promises },
    "fs/promises": promises,
    module,
    os,
    path,
    "path/posix": path,
    // Copies, because the timers are later wrapped to track which cell set them.
    timers: { ...timers },
    "timers/promises": { ...timersPromises },
    url,
    util,
    v8,
    vm,
    perf_hooks: { performance },
    process,
  };
  for (const name of unavailableModules.split(" ")) registerModule(name, () => absent(name));
  for (const [name, polyfill] of Object.entries(polyfills)) registerModule(name, () => polyfill);
}
