/**
 * The doctor's checks for a course installed as a package, which ships built, and nothing is written into its folder.
 */
import { dirname, join } from "node:path";
import { fine, missing } from "./findings";
import type { Finding } from "./findings";
import type { Machine } from "./machine";

export const installAgain = "install the course again, as you did before";

/** False for a course that is installed as a package, which has no build scripts. */
export const isCheckout = (root: string, machine: Machine): boolean => machine.exists(join(root, "app/bin/build.mjs"));

/** Looks for the package's dependencies where Node does: in `node_modules` here and in every folder above. */
export function checkDependencies(root: string, machine: Machine): Finding {
  const text = machine.read(join(root, "package.json")) ?? "{}";
  const { dependencies = {} } = JSON.parse(text) as { readonly dependencies?: { readonly [name: string]: string } };
  const names = Object.keys(dependencies);
  const folders = upwards(root).map((folder) => join(folder, "node_modules"));
  const absent = names.filter((name) => !folders.some((folder) => machine.exists(join(folder, name, "package.json"))));
  if (absent.length === 0) return fine("packages", `${names.length} that the course depends on`);
  return missing("packages", `not found: ${absent.join(", ")}`, installAgain);
}

/** Checks that the learner's folder, or its nearest existing ancestor, is writable. */
export function checkLearnersFolder(learner: string, machine: Machine): Finding {
  const folder = upwards(learner).find((path) => machine.exists(path)) ?? learner;
  const why = machine.whyUnwritable(folder);
  if (why === undefined) return fine("folder", `your work is saved in ${learner}`);
  return missing("folder", why, "start in a folder of your own, or name one with DISTLAB_HOME");
}

function upwards(folder: string): string[] {
  return folder === dirname(folder) ? [folder] : [folder, ...upwards(dirname(folder))];
}
