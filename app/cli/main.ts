/** The CLI's entry point: runs the command with this process's arguments, its terminal and real kernels. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Context } from "./context";
import { exitCodes } from "./errors";
import { runCommandLine } from "./program";
import { linkLibrary } from "../course/library-symlink";
import { findCourseFolders, homeVariable } from "../course/folders";
import { Writer } from "./terminal";

function onInterrupt(stop: () => void): () => void {
  let isStopping = false;
  const handler = (): void => {
    // A second signal exits immediately.
    if (isStopping) process.exit(exitCodes.interrupted);
    isStopping = true;
    stop();
  };
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  for (const signal of signals) process.on(signal, handler);
  return () => {
    for (const signal of signals) process.off(signal, handler);
  };
}

const { course, learner } = findCourseFolders();
const context: Context = {
  root: course,
  learner,
  cwd: process.cwd(),
  environment: process.env,
  out: new Writer(process.stdout, process.env),
  error: new Writer(process.stderr, process.env),
  onInterrupt,
  async startKernel({ kernel, root, skipsStubs = false }) {
    if (kernel === "browser") return (await import("./run/browser")).startBrowserKernel(course, process.env);
    const { KernelClient } = await import("../kernel/client/client");
    // lib/course/grading/check.ts reads DISTLAB_SKIPS_STUBS.
    const env = { [homeVariable]: learner, DISTLAB_SKIPS_STUBS: skipsStubs ? "1" : "" };
    return KernelClient.start({ kernel, cwd: root, env });
  },
};

linkLibrary({ course, learner });
// An update that changes files, even one by an earlier release, ends by running the new program with `--version`, and
// shows its standard error. This is thus the place to report and complete the chapter merges of earlier updaters.
if (process.argv[2] === "--version" && existsSync(join(course, ".distlab/kept"))) {
  const { completeOlderUpdate } = await import("../work/disk/update/migrations/complete");
  await completeOlderUpdate(course, (line) => context.error.line(line));
}
const exitCode = await runCommandLine(process.argv.slice(2), context);
// A user's script that `distlab run` has loaded may have set its own exit code, which must not be reset to 0.
if (exitCode !== exitCodes.done) process.exitCode = exitCode;
