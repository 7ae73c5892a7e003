/** The entry point of the compiler thread (thread.ts). It handles requests one at a time. */
import { createRequire } from "node:module";
import { join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { bundleAnswer, compilerOf } from "./bundle";
import type { TypeFault } from "../check-answer";
import type { Compiler } from "./compile";
import type { CompilerQuestion } from "./thread";
import { faultsBy } from "./type-service";

/** The compiler that editors have; where it is not installed, the one inside tslab. */
function editorsCompiler(root: string): Compiler {
  try {
    return createRequire(join(root, "package.json"))("typescript") as Compiler;
  } catch {
    return compilerOf(root);
  }
}

/**
 * Most answers have no errors, which the compiler that is loaded anyway finds out. Its errors are reported only if a
 * learner's editor would say so, too: its newer compiler understands more.
 * @param content overrides the file's contents
 */
function errorsIn(root: string, path: string, content?: string): readonly TypeFault[] {
  const isFine = faultsBy(compilerOf(root), root, path, content).length === 0;
  return isFine ? [] : faultsBy(editorsCompiler(root), root, path, content);
}

async function answerTo(question: CompilerQuestion): Promise<unknown> {
  if (question.kind === "bundle") return bundleAnswer(question.options);
  return errorsIn(question.root, question.path, question.content);
}

if (parentPort !== null) {
  const port = parentPort;
  let last: Promise<void> = Promise.resolve();
  port.on("message", ({ id, question }: { readonly id: number; readonly question: CompilerQuestion }) => {
    last = last
      .then(() => answerTo(question))
      .then(
        (answer) => port.postMessage({ id, answer }),
        () => port.postMessage({ id }),
      );
  });
  compilerOf(workerData as string);
}
