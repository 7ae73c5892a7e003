/** The entry point of the compiler thread (thread.ts). It handles requests one at a time. */
import { parentPort, workerData } from "node:worker_threads";
import { preload } from "../compile-cache";
import { bundleAnswer, compilerOf } from "./bundle";
import type { CompilerQuestion } from "./thread";
import { findAnswerFaults } from "./type-service";

async function handleRequest(question: CompilerQuestion): Promise<unknown> {
  if (question.kind === "bundle") return bundleAnswer(question.options);
  return findAnswerFaults(compilerOf(question.root), question);
}

if (parentPort !== null) {
  const port = parentPort;
  const saveCache = preload(workerData as string, "typescript", "typescript-for-answers");
  let queue: Promise<void> = Promise.resolve();
  port.on("message", ({ id, question }: { readonly id: number; readonly question: CompilerQuestion }) => {
    queue = queue
      .then(() => handleRequest(question))
      .then(
        (answer) => port.postMessage({ id, answer }),
        () => port.postMessage({ id }),
      )
      .then(() => (question.kind === "types" ? saveCache() : undefined));
  });
  compilerOf(workerData as string);
}
