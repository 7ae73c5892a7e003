/** Records samples of stored data, which the release's own code makes. */
import { execFileSync } from "node:child_process";
import { cpSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { samplesFolder } from "./record-files";

/** The test file that writes the samples. Its folder differs between releases, so Vitest finds it by name. */
const sampler = "make-samples.";

/** @param tree a temporary folder with the release's files */
export function recordSamples(root: string, tree: string, format: number): void {
  symlinkSync(join(root, "node_modules"), join(tree, "node_modules"), "junction");
  const samples = join(tree, "samples");
  execFileSync(process.execPath, [join(root, "node_modules/vitest/vitest.mjs"), "run", sampler, "--silent"], {
    cwd: tree,
    env: { ...process.env, DISTLAB_SAMPLES: samples },
    stdio: "inherit",
  });
  rmSync(samplesFolder(root, format), { recursive: true, force: true, maxRetries: 5 });
  cpSync(samples, samplesFolder(root, format), { recursive: true });
}
