/**
 * Vitest's own report, and how far the run is where it does not say so itself: in a log, and in a terminal that is no
 * terminal for it.
 */
import { DefaultReporter } from "vitest/node";
import type { TestModule, TestSpecification } from "vitest/node";

/** One line for each tenth of the files. */
const parts = 10;

export default class ProgressReporter extends DefaultReporter {
  private files = 0;
  private ended = 0;
  private failed = 0;
  private readonly since = Date.now();

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.files = specifications.length;
  }

  override onTestModuleEnd(file: TestModule): void {
    super.onTestModuleEnd(file);
    this.ended += 1;
    if (!file.ok()) this.failed += 1;
    // Vitest gives the reasons at the end, which a run that is cut short never reaches.
    for (const test of this.isTTY ? [] : file.children.allTests("failed")) {
      this.log(`── failed: ${test.fullName}\n${test.result().errors?.[0]?.stack?.slice(0, 1500)}`);
    }
    const part = (count: number): number => Math.floor((count * parts) / this.files);
    if (this.isTTY || this.files < parts || part(this.ended) === part(this.ended - 1)) return;
    const seconds = Math.round((Date.now() - this.since) / 1000);
    const faults = this.failed === 0 ? "" : `, ${this.failed} with failures`;
    this.log(`── ${this.ended} of ${this.files} test files${faults}, after ${seconds} s`);
  }
}
