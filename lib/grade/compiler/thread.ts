/**
 * The compiler's worker thread. Loading the compiler takes longer than using it, so all checks share one thread, which
 * loads while the caller prepares other things.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { bundleAnswer } from "./bundle";
import type { BundleOptions, TypedFile, TypeFault } from "../check-answer";
import { refused } from "./compile";
import type { Bundled } from "./compile";

/** A request to the compiler thread. */
export type CompilerQuestion =
  | { readonly kind: "bundle"; readonly options: BundleOptions }
  | ({ readonly kind: "types" } & TypedFile);

/** The compiler thread's reply. `answer` is missing if the request failed. */
export interface CompilerReply {
  readonly id: number;
  readonly answer?: unknown;
  /** The thread died while it handled this request. */
  readonly isLost?: true;
}

/** A request's timeout. TypeScript needs a second for most answers, and for some it would never finish. */
const patienceMs = 120_000;

let thread: Worker | undefined;
let questions = 0;
/** A pending request. */
interface Open {
  readonly from: Worker;
  readonly done: (reply: CompilerReply) => void;
  /** Resends the request to a new thread. */
  readonly again: () => void;
}

/** The pending requests, in the order in which the thread handles them. */
const open = new Map<number, Open>();

/** Starts the thread, if there is none. Without a built library there cannot be one. */
export function startCompiler(root: string): Worker | undefined {
  const file = join(root, "lib", "dist", "grade", "compiler", "worker.js");
  if (thread !== undefined || !existsSync(file)) return thread;
  const started = new Worker(file, { workerData: root });
  const forget = (): void => {
    if (thread === started) thread = undefined;
    const [culprit, ...others] = [...open].filter(([, { from }]) => from === started);
    if (culprit !== undefined) settle({ id: culprit[0], isLost: true });
    for (const [id, { again }] of others) {
      open.delete(id);
      again();
    }
  };
  started.on("message", settle);
  started.on("error", forget);
  started.on("exit", forget);
  started.unref();
  thread = started;
  return thread;
}

function settle(reply: CompilerReply): void {
  const question = open.get(reply.id);
  open.delete(reply.id);
  if (open.size === 0) thread?.unref();
  question?.done(reply);
}

/**
 * @param otherwise the fallback if there is no thread, or the request fails
 * @param lost the fallback if the request killed the thread, and would kill this one too. Default: `otherwise`
 */
function askCompiler<Answer>(
  root: string,
  question: CompilerQuestion,
  otherwise: () => Promise<Answer>,
  lost: () => Promise<Answer> = otherwise,
): Promise<Answer> {
  const worker = startCompiler(root);
  if (worker === undefined) return otherwise();
  return new Promise((resolve, reject) => {
    questions += 1;
    const timer = setTimeout(() => void worker.terminate(), patienceMs);
    timer.unref();
    const done = ({ answer, isLost }: CompilerReply): void => {
      clearTimeout(timer);
      if (answer === undefined) (isLost === true ? lost : otherwise)().then(resolve, reject);
      else resolve(answer as Answer);
    };
    const again = (): void => {
      clearTimeout(timer);
      resolve(askCompiler(root, question, otherwise, lost));
    };
    open.set(questions, { from: worker, done, again });
    worker.ref();
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    worker.postMessage({ id: questions, question });
  });
}

/** Runs `bundleAnswer` in the compiler thread. */
export function bundledInThread(options: BundleOptions): Promise<Bundled> {
  const problem = `${options.name} could not be compiled: TypeScript did not finish, or needed too much memory. This is no verdict on the answer`;
  return askCompiler(
    options.root,
    { kind: "bundle", options },
    () => bundleAnswer(options),
    async () => ({ ...refused(problem), unjudged: true }),
  );
}

/** An answer's type errors. They are reported, but cost no points. */
export const typeFaultsInThread = (file: TypedFile): Promise<readonly TypeFault[]> =>
  askCompiler(file.root, { kind: "types", ...file }, async () => []);
