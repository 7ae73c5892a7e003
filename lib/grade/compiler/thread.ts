/**
 * The thread that has the compiler. To load it takes longer than all that is done with it, so there is one for all, and it
 * loads while whoever asks prepares something else.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { bundleAnswer } from "./bundle";
import type { BundleOptions, TypedFile, TypeFault } from "../check-answer";
import { refused } from "./compile";
import type { Bundled } from "./compile";

/** What it is asked. */
export type CompilerQuestion =
  | { readonly kind: "bundle"; readonly options: BundleOptions }
  | ({ readonly kind: "types" } & TypedFile);

/** What it answers. Without an answer, it has failed. */
export interface CompilerReply {
  readonly id: number;
  readonly answer?: unknown;
  /** The thread has ended over this question. */
  readonly isLost?: true;
}

/** TypeScript needs a second for most answers, and for some it would never finish. */
const patienceMs = 120_000;

let thread: Worker | undefined;
let questions = 0;
/** A question without a reply, as yet. */
interface Open {
  readonly from: Worker;
  readonly done: (reply: CompilerReply) => void;
  /** Asks it again, in a new thread. */
  readonly again: () => void;
}

/** In the order in which they were asked, and are answered. */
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
 * @param otherwise gives the answer where the thread has none
 * @param lost gives it where the question has ended the thread, and would end this one, too. Default: as `otherwise`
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

/** As `bundleAnswer`, beside what else is done here. */
export function bundledInThread(options: BundleOptions): Promise<Bundled> {
  const problem = `${options.name} could not be compiled: TypeScript did not finish, or needed too much memory. This is no verdict on the answer`;
  return askCompiler(
    options.root,
    { kind: "bundle", options },
    () => bundleAnswer(options),
    async () => ({ ...refused(problem), unjudged: true }),
  );
}

/** What TypeScript says about an answer: worth telling, but it costs no points. */
export const typeFaultsInThread = (file: TypedFile): Promise<readonly TypeFault[]> =>
  askCompiler(file.root, { kind: "types", ...file }, async () => []);
