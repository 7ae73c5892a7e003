/** Generates a notebook for a user's file, and opens it in the page for `--open`. */
import { mkdir, writeFile } from "node:fs/promises";
import { basename, dirname, extname, join, resolve } from "node:path";
import { isNumberedChapter } from "../../course/notebook-ids";
import { projectMarkerFile } from "../../course/folders";
import { formatNotebook } from "../../notebook/nbformat";
import { fromText } from "../../notebook/text-form";
import { errorCode } from "../../work/store";
import { serve } from "../commands/start";
import type { Context } from "../context";
import { withBundledFile } from "./bundle";
import { withFileInErrors, loadUserFile, exploreOptionsOf } from "./load";
import type { UserFile } from "./load";

/** The features that a file supports, which decide its notebook's cells. */
export interface FileCapabilities {
  readonly canExplore: boolean;
  readonly canSimulate: boolean;
  /** How the file exports `run`, its function from a seed to simulation options. Undefined if it has none. */
  readonly runExport: UserFile["runExport"];
}

/** Cells in the notebooks' text format, in which a line `%% md ID` or `%% ts ID` begins a cell. */
const simulateCells = `
%% md one-run
## One run

The seed decides how long each message takes, and when faults happen. Step through the run, and click a node or a message to change what happens to it.

%% ts simulate
const seed = slider(1, { min: 1, max: 100, step: 1, label: "Seed" });
show(player(simulate({ ...run(seed), seed })));
`;

const exploreCells = `
%% md every-run
## Every run

The checker tries every order of messages, timers and faults. If a property is violated, it shows a shortest run that violates it.

%% ts explore
const exploration = explore(setup);
console.log(exploration);
if (exploration.counterexample) show(player(exploration.counterexample));
`;

/** @param options the source text of the options for `checkSeeds` */
const seedsCells = (options: string): string => `
%% md many-runs
## Many runs

Where there are too many states to visit them all, simulate with many seeds. A run that fails is shrunk until no event can be left out.

%% ts seeds
const report = checkSeeds({ ${options}, seeds: 200 });
console.log(report);
if (report.smallest) show(player(report.smallest));
`;

function importStatements(moduleName: string, { canExplore, canSimulate, runExport }: FileCapabilities): string {
  const path = JSON.stringify(`./${moduleName}`);
  if (runExport === "default export") return `import options from ${path};\nconst { run } = options;`;
  if (runExport === "named export") return `import ${canExplore ? "setup, " : ""}{ run } from ${path};`;
  return `import setup from ${path};${canSimulate ? "\nconst run = (_seed: number) => toSimulation(setup);" : ""}`;
}

function notebookText(name: string, capabilities: FileCapabilities): string {
  const { canExplore, canSimulate, runExport } = capabilities;
  const openingCells = `---
---

%% md title
# ${name}

This notebook runs \`${name}\`. After you change that file, run the first cell again.

%% ts load
import { checkSeeds, explore, player, show, simulate, slider, toSimulation } from "distlab";
${importStatements(basename(name, extname(name)), capabilities)}
`;
  const manyRunsCells = seedsCells(runExport === "default export" ? "...options" : "run");
  return [
    openingCells,
    canSimulate ? simulateCells : "",
    canExplore ? exploreCells : "",
    canSimulate ? manyRunsCells : "",
  ].join("");
}

/** Writes a file unless it exists, so that the user's version is never overwritten. */
async function writeIfMissing(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { flag: "wx" }).catch((error: unknown) => {
    if (errorCode(error) !== "EEXIST") throw error;
  });
}

/** Generates a notebook in `notebooks/` beside the user's file, unless one exists. @returns the notebook's id */
export async function writeNotebook(path: string, capabilities: FileCapabilities): Promise<string> {
  const stem = basename(path, extname(path));
  // A notebook whose name begins with a number would be mistaken for a chapter.
  const id = isNumberedChapter(stem) ? `my-${stem}` : stem;
  const text = formatNotebook(fromText(notebookText(basename(path), capabilities)));
  await writeIfMissing(join(dirname(path), "notebooks", `${id}.ipynb`), text);
  await writeIfMissing(join(dirname(path), projectMarkerFile), "*\n!.gitignore\n");
  return id;
}

/** Starts the course's server, with the file's folder as the learner's folder, and opens the file's notebook. */
export async function openInPage(file: string, context: Context): Promise<void> {
  const capabilities = await withFileInErrors(file, async (): Promise<FileCapabilities> => {
    const userFile = await withBundledFile(file, context, loadUserFile);
    // `seeds` and `setup` are the file's options for simulating and for exploring. This throws if it has neither.
    if (userFile.seeds === undefined) exploreOptionsOf(userFile);
    return {
      canExplore: userFile.setup !== undefined,
      canSimulate: userFile.seeds !== undefined,
      runExport: userFile.runExport,
    };
  });
  const path = resolve(context.cwd, file);
  const notebook = await writeNotebook(path, capabilities);
  await serve({ notebook, openBrowser: true }, { ...context, learner: dirname(path) });
}
