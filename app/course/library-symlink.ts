/**
 * Links `node_modules/distlab` in the learner's folder to the course's library, so that programs and editors there can
 * import it by name. The library is not published, so no package manager installs it.
 */
import { existsSync, lstatSync, mkdirSync, readlinkSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { installedCourse, stateFolder } from "./folders";
import type { CourseFolders } from "./folders";
import { isSamePath } from "./same-path";

/**
 * Creates the link if it is missing, dangling or points to another course's library. npm removes it at each install, so
 * every command checks it. An installed package of that name and a read-only folder are left alone.
 */
export function linkLibrary({ course, learner }: CourseFolders): void {
  const nodeModules = join(learner, "node_modules");
  const coursePackage = installedCourse(learner);
  // Write nothing into a folder that the learner has not used yet.
  if (coursePackage === undefined && !existsSync(join(learner, stateFolder))) return;
  try {
    const library = realpathSync(join(course, "lib"));
    const link = join(nodeModules, "distlab");
    if (resolvesTo(link, library) || isInstalledPackage(link)) return;
    // Packages that are shared with another copy of the course keep that copy's library.
    if (existsSync(link) && lstatSync(nodeModules).isSymbolicLink()) return;
    mkdirSync(nodeModules, { recursive: true });
    rmSync(link, { force: true });
    // Prefer the path through node_modules, which survives updates: the real path may differ for each version.
    const stablePath = join(realpathSync(nodeModules), basename(coursePackage ?? ""), "lib");
    const target = resolvesTo(stablePath, library) ? stablePath : library;
    // Junctions need no privileges on Windows, and take absolute paths.
    if (process.platform === "win32") symlinkSync(target, link, "junction");
    else symlinkSync(relative(realpathSync(nodeModules), target), link);
  } catch {
    // The folder is not writable. Chapters and exercises work without the link.
  }
}

function resolvesTo(path: string, library: string): boolean {
  return existsSync(path) && isSamePath(path, library);
}

/** Whether the path is an installed package, not our link. pnpm's packages are links too, but never to a `lib`. */
function isInstalledPackage(link: string): boolean {
  const info = lstatSync(link, { throwIfNoEntry: false });
  return info !== undefined && !(info.isSymbolicLink() && /[\\/]lib[\\/]?$/.test(readlinkSync(link)));
}
