#!/usr/bin/env node
// The `distlab` executable: installs packages and builds if necessary, then runs the built CLI. This file is not
// generated, so that npm can link it before anything is built.
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { join } from "node:path";
import { root, setUp, setUpToServe } from "./setup.mjs";

// An interrupted update may leave sources that do not build, so the previous build repairs them first.
const journal = join(root, ".distlab/update/journal.json");
const repairScript = join(root, "app/dist/course/unfinished-update.js");
if (existsSync(journal) && existsSync(repairScript))
  await (await import(pathToFileURL(repairScript).href)).repair(root);

const [command, ...args] = process.argv.slice(2);

/** The target of build-steps.mjs that the command needs. Most need neither the page nor the browser kernel ("tab"). */
function requiredBuildTarget() {
  if (["site", "doctor", "jupyter"].includes(command) || args.includes("--open")) return "all";
  return args.some((arg) => /^(?:--kernel=)?browser$/.test(arg)) ? "tab" : "commands";
}

if (command === "start") await setUpToServe();
else setUp([requiredBuildTarget()]);
await import(pathToFileURL(join(root, "app/dist/cli/main.js")).href);
