/**
 * Programs and editors in the learner's folder find the library by its name, `distlab`, as they find any package: in
 * `node_modules`. The library is not published, so no package manager puts it there; a link does.
 */
import { existsSync, lstatSync, mkdirSync, readlinkSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { installedCourse, stateFolder } from "./places";
import type { Places } from "./places";
import { isSamePlace } from "./same-place";

/**
 * Creates the link if it is missing, dangling or points to another course's library. npm removes it at each install, so
 * every command checks it. An installed package of that name and a read-only folder are left alone.
 */
export function linkLibrary({ course, learner }: Places): void {
  const packages = join(learner, "node_modules");
  const installed = installedCourse(learner);
  // Write nothing into a folder that the learner has not used yet.
  if (installed === undefined && !existsSync(join(learner, stateFolder))) return;
  try {
    const library = realpathSync(join(course, "lib"));
    const link = join(packages, "distlab");
    if (leadsTo(link, library) || isInstalled(link)) return;
    mkdirSync(packages, { recursive: true });
    rmSync(link, { force: true });
    // By way of the installed course where there is one: a package manager may keep each version in another folder.
    const near = join(realpathSync(packages), basename(installed ?? ""), "lib");
    const target = leadsTo(near, library) ? near : library;
    // Junctions need no privileges on Windows, and take absolute paths.
    if (process.platform === "win32") symlinkSync(target, link, "junction");
    else symlinkSync(relative(realpathSync(packages), target), link);
  } catch {
    // The folder is not writable. Chapters and exercises work without the link.
  }
}

function leadsTo(path: string, library: string): boolean {
  return existsSync(path) && isSamePlace(path, library);
}

/** Whether a package manager has put something there. pnpm's packages are links, too, but never to a folder `lib`. */
function isInstalled(link: string): boolean {
  const info = lstatSync(link, { throwIfNoEntry: false });
  return info !== undefined && !(info.isSymbolicLink() && /[\\/]lib[\\/]?$/.test(readlinkSync(link)));
}
