/** The entry point of the compiler thread (thread.ts). It handles requests one at a time. */
import { parentPort, workerData } from "node:worker_threads";
import { enableCompileCache, saveCompileCache } from "../compile-cache";
import { bundleAnswer, compilerOf } from "./bundle";
import type { CompilerQuestion } from "./thread";
import { findAnswerFaults } from "./type-service";

async function handleRequest(question: CompilerQuestion): Promise<unknown> {
  if (question.kind === "bundle") return bundleAnswer(question.options);
  return findAnswerFaults(compilerOf(question.root), question);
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
      )
      // After a type check, the cache also gets the functions that it has run.
      .then(() => (question.kind === "types" ? saveCompileCache() : undefined));
  });
  enableCompileCache(workerData as string);
  compilerOf(workerData as string);
}
