/**
 * The kernel's program: `node launcher.js --config-path <connection file>`.
 *
 * `--root <folder>` says where cells run (default: as for a notebook in the current folder, where Jupyter starts us),
 * `--parent-pipe <fd>` names a pipe that ends when the parent dies, `--stock` runs unchanged tslab instead.
 * The compiler loads at once, unless `--notebook <path>` names a file whose cells are all in the cache. Then, and
 * with `--no-warm-up`, it loads when it is first needed.
 * With `--probe`, it loads the kernel and its sockets' library, and exits: `distlab doctor` tries a kernelspec so.
 * This file is also the entry point of the kernel's second thread, which owns the sockets.
 */
import { writeSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { MessageChannel, Worker, isMainThread, workerData } from "node:worker_threads";
import type { Transferable } from "node:worker_threads";
import { CompilerClient } from "./compiler/compiler-client";
import { compilerThreadPath } from "./compiler/compiler-inputs";
import { renewBuild, staleBuildWarning } from "./fresh-build";
import { courseRoot } from "../course/paths";
import { watchParent } from "./watch-parent";
import { notebookWorkingFolder, findCourseFolders, homeVariable, workingFolder } from "../course/folders";
import { phase, sharedBytes, slot } from "./threads/thread-messages";
import type { CompilerThreadOptions, WatchOptions, SocketThreadOptions } from "./threads/thread-messages";

/** The command-line options that are described above. */
interface LauncherOptions {
  readonly connectionFile: string;
  readonly root: string;
  readonly parentPipe: number | undefined;
  readonly stock: boolean;
  readonly warmUp: boolean;
  readonly notebook: string | undefined;
}

function readArguments(): LauncherOptions {
  const { values } = parseArgs({
    options: {
      "config-path": { type: "string" },
      root: { type: "string" },
      notebook: { type: "string" },
      "parent-pipe": { type: "string" },
      stock: { type: "boolean", default: false },
      "no-warm-up": { type: "boolean", default: false },
    },
  });
  const connectionFile = values["config-path"];
  if (connectionFile === undefined) throw new Error("--config-path is missing: it names Jupyter's connection file");
  const pipe = values["parent-pipe"];
  const parentPipe = pipe === undefined ? undefined : Number(pipe);
  return {
    connectionFile: resolve(connectionFile),
    root: values.root ?? chooseRoot(values.stock),
    parentPipe,
    stock: values.stock,
    warmUp: !values["no-warm-up"],
    notebook: values.notebook,
  };
}

/**
 * The cells' working directory. Stock tslab finds the library only where it is installed. Our kernel runs beside the
 * notebook, and gets the learner's folder from the environment.
 */
function chooseRoot(stock: boolean): string {
  const folders = findCourseFolders();
  if (stock) return workingFolder(folders);
  process.env[homeVariable] ??= folders.learner;
  return notebookWorkingFolder(folders, process.cwd());
}

/** Starts the second thread. It gets separate stdout and stderr, since the main thread's go to the cells' output. */
function startThread(options: SocketThreadOptions | WatchOptions, transfer: Transferable[]): Worker {
  const worker = new Worker(new URL(import.meta.url), {
    workerData: options,
    transferList: transfer,
    stdout: true,
    stderr: true,
  });
  worker.on("error", (error) => {
    throw error;
  });
  return worker;
}

/** Called in the socket thread, since a main thread that is blocked on the compiler could not notice its crash. */
function startCompilerThread(options: CompilerThreadOptions): void {
  const workerOptions = { workerData: options, transferList: [options.port], stdout: true, stderr: true };
  new Worker(compilerThreadPath(), workerOptions).on("error", (error: Error) => {
    writeSync(2, `distlab kernel: the compiler's thread has failed: ${error.message}\n`);
    process.kill(process.pid, "SIGKILL");
  });
}

async function runKernel(
  { connectionFile, root, parentPipe, warmUp, notebook }: LauncherOptions,
  warning?: string,
): Promise<void> {
  // Validates the output limit before the socket thread starts to answer.
  const { readOutputLimit } = await import("./runtime/print-buffer");
  const maxPrintedBytes = readOutputLimit(process.env);
  const { port1, port2 } = new MessageChannel();
  const shared = new SharedArrayBuffer(sharedBytes);
  // Protect the start-up from interrupts, by marking it in shared memory as the kernel's own code.
  Atomics.store(new Int32Array(shared), slot.phase, phase.kernel);
  const compilerChannel = new MessageChannel();
  // Created first, so that the cache hashes the compiler's input files before the compiler reads them.
  const compiler = new CompilerClient(compilerChannel.port1, shared, notebook);
  if (warmUp && !compiler.isChapterCached) compiler.warmUp();
  process.chdir(root);
  const compilerThread = { root, cwd: process.cwd(), port: compilerChannel.port2, shared };
  // The kind "wire" selects the socket thread.
  startThread({ kind: "wire", connectionFile, port: port2, shared, parentPipe, compilerThread }, [
    port2,
    compilerChannel.port2,
  ]);
  const { Host } = await import("./threads/host");
  const host = new Host({
    root,
    port: port1,
    compiler,
    shared,
    maxPrintedBytes,
    warning,
    isStartedByCourse: parentPipe !== undefined,
  });
  host.start();
}

/**
 * Renews a stale build, then runs the kernel. The check is skipped if there is a `parentPipe`: only the course's own
 * programs pass one, and they have built already.
 */
async function runFreshKernel(options: LauncherOptions): Promise<void> {
  const isChecked = options.parentPipe !== undefined || import.meta.url.endsWith("?built");
  const build = isChecked ? "fresh" : await renewBuild(courseRoot());
  // The build may have replaced this file, so load it again. `?built` bypasses the module cache and skips the check.
  if (build === "built") await import(`${import.meta.url}?built`);
  else await runKernel(options, build === "stale" ? staleBuildWarning(courseRoot()) : undefined);
}

async function runStockTslab({ connectionFile, root, parentPipe }: LauncherOptions): Promise<void> {
  // The watcher thread must not keep the process alive after tslab has shut down.
  if (parentPipe !== undefined) startThread({ kind: "watch", parentPipe }, []).unref();
  process.chdir(root);
  const { startStockTslab } = await import("./stock-tslab");
  startStockTslab(connectionFile);
}

if (isMainThread && process.argv.includes("--probe")) {
  await Promise.all([import("./threads/host"), import("./threads/socket-thread")]);
} else if (isMainThread) {
  const options = readArguments();
  if (options.stock) await runStockTslab(options);
  else await runFreshKernel(options);
} else {
  const options = workerData as SocketThreadOptions | WatchOptions;
  if (options.kind === "watch") watchParent(options.parentPipe);
  else {
    startCompilerThread(options.compilerThread);
    await (await import("./threads/socket-thread")).runSocketThread(options);
  }
}
