/** The entry point of the compiler thread (thread.ts). It handles requests one at a time. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { bundleAnswer, compilerOf } from "./bundle";
import type { TypeFault } from "../check-answer";
import type { Compiler } from "./compile";
import type { CompilerQuestion } from "./thread";
import { findTypeErrors } from "./type-service";

/** Loads the `typescript` package, which editors use, or tslab's compiler if that package is not installed. */
function loadEditorCompiler(root: string): Compiler {
  try {
    return createRequire(join(root, "package.json"))("typescript") as Compiler;
  } catch {
    return compilerOf(root);
  }
}

/**
 * Type-checks with tslab's compiler first, since it is already loaded and most answers have no errors. If it finds any,
 * the newer compiler that editors use decides, because it accepts more programs.
 * @param content overrides the file's contents
 */
function typeCheck(root: string, path: string, content?: string): readonly TypeFault[] {
  const hasNoErrors = findTypeErrors(compilerOf(root), root, path, content).length === 0;
  return hasNoErrors ? [] : findTypeErrors(loadEditorCompiler(root), root, path, content);
}

async function handleRequest(question: CompilerQuestion): Promise<unknown> {
  if (question.kind === "bundle") return bundleAnswer(question.options);
  return typeCheck(question.root, question.path, question.content);
}

if (parentPort !== null) {
  const port = parentPort;
  let queue: Promise<void> = Promise.resolve();
  port.on("message", ({ id, question }: { readonly id: number; readonly question: CompilerQuestion }) => {
    queue = queue
      .then(() => handleRequest(question))
      .then(
        (answer) => port.postMessage({ id, answer }),
        () => port.postMessage({ id }),
      );
  });
  compilerOf(workerData as string);
}
