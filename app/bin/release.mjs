#!/usr/bin/env node
// Starts the release tool (app/release/main.ts). It is bundled on each call, so that it needs no build.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { root } from "./setup.mjs";

const outfile = join(root, "app/dist/release/main.js");
await build({
  entryPoints: [join(root, "app/release/main.ts")],
  outfile,
  bundle: true,
  platform: "node",
  format: "esm",
  target: "node20.19",
  packages: "external",
  logLevel: "warning",
});
const { main } = await import(pathToFileURL(outfile).href);
main(root, process.argv.slice(2));
