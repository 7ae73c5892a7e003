#!/usr/bin/env node
// The command `distlab`. It is committed, so that npm can link it before anything is built; it makes the clone
// ready if it is not, then hands over to the built command line.
import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { join } from "node:path";
import { root, setUp, setUpToServe } from "./setup.mjs";

// An interrupted update may leave sources that do not build, so the previous build repairs them first.
const journal = join(root, ".distlab/update/journal.json");
const repair = join(root, "app/dist/course/unfinished-update.js");
if (existsSync(journal) && existsSync(repair)) await (await import(pathToFileURL(repair).href)).repair(root);

const [command, ...words] = process.argv.slice(2);

/** The target of build-steps.mjs that the command uses. Most need neither the page nor the kernel for tabs. */
function target() {
  if (["site", "doctor", "jupyter"].includes(command) || words.includes("--open")) return "all";
  return words.some((word) => /^(?:--kernel=)?browser$/.test(word)) ? "tab" : "commands";
}

if (command === "start") await setUpToServe();
else setUp([target()]);
await import(pathToFileURL(join(root, "app/dist/cli/main.js")).href);
