/** Compiles a chapter's cells with the compiler that readers' browsers have, so that they run there without it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { constants, createContext, runInContext } from "node:vm";
import type { FromCompiler, ToCompiler } from "../browser-kernel/messages";
import { cacheFolder, CellCache, hashOf } from "../kernel/cell-cache";
import type { PreparedCell } from "../kernel/prepared";
import { differenceOf } from "./contents";
import type { CompiledChapter, RecordedOutput } from "./contents";

export type Compile = (code: string, declarations: string) => PreparedCell;

/** The worker globals that the compiler uses. */
const scope = { atob, btoa, clearTimeout, performance, queueMicrotask, setTimeout, TextDecoder, TextEncoder, URL };

/** Takes cells from the cache, and starts the compiler at the first miss. @param folder the built kernel for tabs */
export function openCompiler(folder: string): Compile {
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const [program, types] = [read("compile.js"), read("types.json")];
  // This compiler sees no other file, so every result can be cached.
  const cache = new CellCache(cacheFolder(), hashOf([program, types]));
  let compile: Compile | undefined;
  return (code, declarations) =>
    cache.prepare(code, declarations, () => {
      compile ??= startCompiler(program, types);
      return { cell: compile(code, declarations), isCacheable: true };
    });
}

/** Runs the worker's program in a context of its own, where it answers synchronously. */
function startCompiler(program: string, types: string): Compile {
  let told: FromCompiler | undefined;
  // Use an ordinary global object: in a contextified one, every access to a global is slow.
  const context = Object.assign(createContext(constants.DONT_CONTEXTIFY), {
    ...scope,
    console,
    postMessage: (message: FromCompiler) => {
      told = message;
    },
  }) as { onmessage?: (event: { readonly data: unknown }) => void };
  runInContext(program, context, { filename: "compile.js" });
  context.onmessage!({ data: types });
  return (code, declarations) => {
    const question: ToCompiler = { number: 0, question: { kind: "prepare", code, declarations, repeats: false } };
    context.onmessage!({ data: question });
    if (told?.failure !== undefined) throw new Error(told.failure);
    // Copy the result out of the other context as JSON, which is also how the browser receives it.
    return JSON.parse(JSON.stringify(told?.answer)) as PreparedCell;
  };
}

/** Matches cells that start processes, which a browser cannot do. */
const needsProcesses = /\b(?:measureCluster|measureEtcd|child_process)\b/;

/** A code cell of a notebook. */
export interface SourceCell {
  readonly code: string;
  readonly outputs: readonly RecordedOutput[];
}

/** @param sources the chapter's code cells, in order */
export function compileChapter(compile: Compile, sources: readonly SourceCell[]): CompiledChapter {
  let before = "";
  const cells = sources.flatMap(({ code, outputs }) => {
    const cell = compile(code, before);
    // Skip a cell with compile errors. The browser compiles it and reports them.
    if (cell.kind === "diagnostics") return [];
    const after = cell.kind === "code" ? cell.declarations : before;
    const declarations = differenceOf(before, after);
    before = after;
    const recorded = needsProcesses.test(code) ? { recorded: outputs } : {};
    return [{ code, cell: cell.kind === "code" ? { ...cell, declarations: "" } : cell, declarations, ...recorded }];
  });
  return { cells };
}
