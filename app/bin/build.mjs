// `npm run build [-- target…]`: runs those steps of build-steps.mjs whose inputs have changed.
// With `--stale`, it only prints their names.
import { join } from "node:path";
import { BuildGraph } from "./build-graph.mjs";
import { withLock } from "./build-lock.mjs";
import * as plan from "./build-steps.mjs";
import { writeLicences } from "./licences.mjs";
import { addMissing, root } from "./setup.mjs";

const requestedTargets = process.argv.slice(2).filter((arg) => arg !== "--stale");
const targets = requestedTargets.length === 0 ? ["all"] : requestedTargets;

async function build() {
  // Install missing devDependencies.
  addMissing();
  // Read the build's state only while holding the lock: another build may just have done the work.
  const graph = new BuildGraph(root, plan);
  try {
    // Under `distlab start`, build the server's steps first, and tell the parent process that it can start serving.
    if (process.connected) await graph.build(["server"]);
    if (process.connected) process.send("serves");
    await graph.build(targets);
  } finally {
    writeLicences(graph.bundled(), join(root, "app/dist/licences.txt"));
  }
}

// esbuild reports paths relative to the current folder.
process.chdir(root);
try {
  if (process.argv.includes("--stale")) console.log(new BuildGraph(root, plan).stale(targets).join(", "));
  else await withLock(join(root, "app/dist/.lock"), build);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
