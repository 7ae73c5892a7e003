/**
 * The grader's platform dependencies: a bundler, a compiler, a sandbox and a time limit. These are Node's, unless a
 * host hands in its own, as the kernel in a browser's tab does (app/browser-kernel/grade.ts).
 */
import type { CheckParts } from "./check-answer";
import { bundledInThread, startCompiler, typeFaultsInThread } from "./compiler/thread";
import { bundled, exerciseModule, runModule } from "./modules";
import { judgedApart, prepareJudge } from "./processes/pool";
import { withTimeLimit } from "./realm/realm";

export interface GraderParts extends CheckParts {
  /** Preloads the compiler and the judge for a coming check. */
  prepare?(root: string, memoryMbMax: number): void;
  /** The file with an exercise's checks as one module, with all that it imports but the library. */
  checksText(root: string, path: string): string;
  /** Loads an answer to the exercise `id`, and returns its exports. */
  answerModule(root: string, path: string, id: string): Promise<object>;
  /** Stops functions of a cell that take too long. */
  readonly withTimeLimit: typeof withTimeLimit;
}

let parts: GraderParts = {
  prepare(root, memoryMbMax) {
    startCompiler(root);
    prepareJudge(root, memoryMbMax);
  },
  compile: bundledInThread,
  typeFaults: typeFaultsInThread,
  judge: judgedApart,
  checksText: (root, path) => bundled(root, exerciseModule(path)),
  answerModule: async (root, path) => runModule(bundled(root, `export * from ${JSON.stringify(path)};`), path),
  withTimeLimit,
};

export const graderParts = (): GraderParts => parts;

/**
 * Replaces the parts, for a host that has no processes. A cell's `check` takes no parts, so they are handed in once,
 * before any check.
 */
export function setGraderParts(own: GraderParts): void {
  parts = own;
}
