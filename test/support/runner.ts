/** Vitest's runner. It gives a file a fresh start within a reused process, since a new one would take two seconds to load the library. */
import type { RunnerTestFile } from "vitest";
import { TestRunner, vi } from "vitest";

/** Their files share processes, but not modules. */
const suitesToReset = ["programs", "grading", "browser"];

export default class Runner extends TestRunner {
  /** Undoes what the previous file has done. Only packages and builds stay loaded. */
  override onCollectStart(file: RunnerTestFile): void {
    super.onCollectStart(file);
    if (!suitesToReset.includes(file.projectName ?? "")) return;
    vi.useRealTimers();
    vi.unstubAllEnvs();
    vi.unstubAllGlobals();
    // Vitest does this between isolated files, but has no public function for it.
    Reflect.get(this, "moduleRunner").mocker.reset();
    vi.resetModules();
  }
}
