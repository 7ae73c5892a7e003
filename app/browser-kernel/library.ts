/**
 * Loads the course's library in a web worker. The files that most cells use are bundled with the worker. The page sends
 * the others before a cell that uses their exports (../page/client/library-parts.ts).
 */
import { evaluate } from "./evaluate";
import { prepareGrader } from "./grade";
import type { LibraryPart } from "./messages";
import { registerModule, registerFiles, requireFrom, type BundledFiles } from "./node/require";

/** The library's core files, which the build prepends to the worker's script. */
declare const distlabLibrary: BundledFiles;
/** The bundled script of the player, the interactive view that steps through a run. The build defines it. */
declare const PLAYER_VIEW: string;
/** The remaining files. Defined only if the part "library" was prepended to the worker's script. */
declare const distlabLaterFiles: BundledFiles | undefined;

const requireLibrary = requireFrom("/course/lib/dist/index.js");

export function registerLibrary(): void {
  registerFiles(distlabLibrary);
  for (const entry of ["distlab", "distlab/core", "distlab/protocols"])
    registerModule(entry, () => requireLibrary("./index"));
  (requireLibrary("./draw/player/html") as { setViewScript(script: string): void }).setViewScript(PLAYER_VIEW);
  if (typeof distlabLaterFiles === "undefined") return;
  registerFiles(distlabLaterFiles);
  prepareGrader();
}

/** Registers a lazily loaded group of the library's files. The group "library" has all of them, with the grader. */
export function addLibraryPart(name: LibraryPart, script: string): void {
  registerFiles(evaluate(`(() => {${script};return distlabLaterFiles;})()`, `${name}.js`) as BundledFiles);
  if (name === "library") prepareGrader();
}

/** Loads every file of the library, since some register global handlers for requests made outside cells. */
export function loadLibrary(): void {
  requireLibrary("./whole");
}
