/**
 * The course's library in a worker. The files that most cells use come with the worker's program. The others are sent
 * when a cell first mentions what they export: by then they must be there, because nothing can wait inside a cell.
 */
import { evaluate } from "./evaluate";
import { prepareGrader } from "./grade";
import type { RunMessage } from "./messages";
import { provide, provideFiles, requireFrom, type ProvidedFiles } from "./node/require";
import { askPage } from "./page";

/** The build puts these before the program. */
declare const distlabLibrary: ProvidedFiles;
/** The player's view as one script. */
declare const PLAYER_VIEW: string;
declare const distlabLaterExports: readonly string[];
/** Only in a program that begins with them. */
declare const distlabLaterFiles: ProvidedFiles | undefined;

const load = requireFrom("/course/lib/dist/index.js");

let complete: Promise<unknown> | undefined;

export function provideLibrary(): void {
  provideFiles(distlabLibrary);
  for (const entry of ["distlab", "distlab/core", "distlab/protocols"]) provide(entry, () => load("./index"));
  (load("./draw/player/html") as { setViewScript(script: string): void }).setViewScript(PLAYER_VIEW);
  if (typeof distlabLaterFiles === "undefined") return;
  provideFiles(distlabLaterFiles);
  prepareGrader();
  complete = Promise.resolve();
}

/** Adds the files that come later. */
export function addLaterFiles(script: string): void {
  provideFiles(evaluate(`(() => {${script};return distlabLaterFiles;})()`, "library.js") as ProvidedFiles);
  prepareGrader();
}

/** Resolves when all of the library is there. */
export function completeLibrary(): Promise<unknown> {
  complete ??= askPage({ part: "library" }).catch((error: unknown) => {
    complete = undefined;
    throw error;
  });
  return complete;
}

/** Loads every file: some leave a function in the global scope for questions that belong to no cell. */
export async function loadLibrary(): Promise<void> {
  await completeLibrary();
  load("./whole");
}

/** Names of what comes later, and ways to reach an export without its name. */
const mentionsLater = new RegExp(`\\b(?:${distlabLaterExports.join("|")}|require)\\b|\\bimport\\s*\\(|\\*\\s*as\\b`);

/** Whether a cell may need a file that has not come. */
export function needsLaterFiles({ code, cell }: RunMessage): boolean {
  const imported = cell.kind === "code" ? cell.sideOutputs.map(({ data }) => data) : [];
  return [code, ...imported].some((text) => mentionsLater.test(text));
}
