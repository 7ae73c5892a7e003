/** Locates the course's root, its library and the kernel's launcher. Works both from source and from the build. */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const rootPackage = "distlab-course";

function isRoot(folder: string): boolean {
  const path = join(folder, "package.json");
  if (!existsSync(path)) return false;
  return (JSON.parse(readFileSync(path, "utf8")) as { readonly name?: unknown }).name === rootPackage;
}

/** The course's root folder: the nearest one above this file whose package is the course. */
export function courseRoot(): string {
  const start = dirname(fileURLToPath(import.meta.url));
  for (let folder = start; ; folder = dirname(folder)) {
    if (isRoot(folder)) return folder;
    if (folder === dirname(folder)) throw new Error(`no package named ${rootPackage} above ${start}`);
  }
}

/**
 * The path of the built script that starts a kernel.
 * @throws Error if the course has not been built
 */
export function launcherPath(): string {
  const path = join(courseRoot(), "app/dist/kernel/launcher.js");
  if (!existsSync(path)) throw new Error(`the kernel is not built: ${path} is missing (npm run build makes it)`);
  return path;
}

/** The library's folder, to which a cell's import of `distlab` resolves wherever the notebook is. */
export function libraryFolder(): string {
  return join(courseRoot(), "lib");
}

/** The `@types` folder with Node's type declarations, against which cells are type-checked. */
export function nodeTypesFolder(): string {
  return dirname(dirname(createRequire(import.meta.url).resolve("@types/node/package.json")));
}
