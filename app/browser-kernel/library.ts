/**
 * The course's library in a worker. The files that most cells use come with the worker's program. The page sends the
 * others before a cell that names their exports (../page/client/library-parts.ts).
 */
import { evaluate } from "./evaluate";
import { prepareGrader } from "./grade";
import type { LibraryPart } from "./messages";
import { provide, provideFiles, requireFrom, type ProvidedFiles } from "./node/require";

/** The library's core files, which the build prepends to the worker's script. */
declare const distlabLibrary: ProvidedFiles;
/** The player's view as one script. */
declare const PLAYER_VIEW: string;
/** The remaining files. Defined only if the part "library" was prepended to the worker's script. */
declare const distlabLaterFiles: ProvidedFiles | undefined;

const load = requireFrom("/course/lib/dist/index.js");

export function provideLibrary(): void {
  provideFiles(distlabLibrary);
  for (const entry of ["distlab", "distlab/core", "distlab/protocols"]) provide(entry, () => load("./index"));
  (load("./draw/player/html") as { setViewScript(script: string): void }).setViewScript(PLAYER_VIEW);
  if (typeof distlabLaterFiles === "undefined") return;
  provideFiles(distlabLaterFiles);
  prepareGrader();
}

export function addLibraryPart(name: LibraryPart, script: string): void {
  provideFiles(evaluate(`(() => {${script};return distlabLaterFiles;})()`, `${name}.js`) as ProvidedFiles);
  if (name === "library") prepareGrader();
}

/** Loads every file of the library, since some register global handlers for requests made outside cells. */
export function loadLibrary(): void {
  load("./whole");
}
