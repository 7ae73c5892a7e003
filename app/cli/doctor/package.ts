/**
 * `distlab doctor`'s checks for a course that is installed as an npm package. Unlike a git checkout, the package is
 * already built, and its folder need not be writable.
 */
import { dirname, join } from "node:path";
import { okFinding, missingFinding } from "./findings";
import type { Finding } from "./findings";
import type { Machine } from "./system-access";

export const reinstallAdvice = "install the course again, as you did before";

/** False for a course that is installed as a package, which has no build scripts. */
export const isCheckout = (root: string, machine: Machine): boolean => machine.exists(join(root, "app/bin/build.mjs"));

/** Looks for the package's dependencies where Node does: in `node_modules` here and in every folder above. */
export function checkDependencies(root: string, machine: Machine): Finding {
  const text = machine.read(join(root, "package.json")) ?? "{}";
  const { dependencies = {} } = JSON.parse(text) as { readonly dependencies?: { readonly [name: string]: string } };
  const names = Object.keys(dependencies);
  const folders = folderAndAncestors(root).map((folder) => join(folder, "node_modules"));
  const missingNames = names.filter(
    (name) => !folders.some((folder) => machine.exists(join(folder, name, "package.json"))),
  );
  if (missingNames.length === 0) return okFinding("packages", `${names.length} that the course depends on`);
  return missingFinding("packages", `not found: ${missingNames.join(", ")}`, reinstallAdvice);
}

/** Checks that the learner's folder, or its nearest existing ancestor, is writable. */
export function checkLearnersFolder(learner: string, machine: Machine): Finding {
  const folder = folderAndAncestors(learner).find((path) => machine.exists(path)) ?? learner;
  const reason = machine.whyUnwritable(folder);
  if (reason === undefined) return okFinding("folder", `your work is saved in ${learner}`);
  return missingFinding("folder", reason, "start in a folder of your own, or name one with DISTLAB_HOME");
}

function folderAndAncestors(folder: string): string[] {
  return folder === dirname(folder) ? [folder] : [folder, ...folderAndAncestors(dirname(folder))];
}
