/**
 * Vitest's own report, with two changes. In a log, it says how far the run is. And it leaves out the cases that the
 * run did not select, so that "skipped" means only "cannot run on this machine".
 */
import { DefaultReporter } from "vitest/node";
import { selections } from "../../app/bin/test-sets.mjs";

/** One line for each tenth of the files. */
const parts = 10;

/** Removes the unselected cases from a file or a group. The other reporters read the same objects. */
function keepSelected(suite, takes) {
  suite.tasks = suite.tasks.filter((task) => {
    if (task.type === "test") return task.mode !== "skip" || takes(task.tags ?? []);
    keepSelected(task, takes);
    return task.mode !== "skip" || task.tasks.length > 0;
  });
}

const hasCases = (file) => file.tasks.length > 0 || file.result?.state === "fail";

export default class ProgressReporter extends DefaultReporter {
  #files = 0;
  #ended = 0;
  #failed = 0;
  #since = Date.now();

  onTestRunStart(specifications) {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
  }

  onTestModuleEnd(file) {
    const selection = Object.values(selections).find(({ filter }) => filter === this.ctx.config.tagsFilter?.[0]);
    if (selection !== undefined) keepSelected(file.task, selection.takes);
    super.onTestModuleEnd(file);
    this.#ended += 1;
    if (!file.ok()) this.#failed += 1;
    // Vitest gives the reasons at the end, which a run that is cut short never reaches.
    for (const test of this.isTTY ? [] : file.children.allTests("failed")) {
      this.log(`── failed: ${test.fullName}\n${test.result().errors?.[0]?.stack?.slice(0, 1500)}`);
    }
    const part = (count) => Math.floor((count * parts) / this.#files);
    if (this.isTTY || this.#files < parts || part(this.#ended) === part(this.#ended - 1)) return;
    const seconds = Math.round((Date.now() - this.#since) / 1000);
    const faults = this.#failed === 0 ? "" : `, ${this.#failed} with failures`;
    this.log(`── ${this.#ended} of ${this.#files} test files${faults}, after ${seconds} s`);
  }

  printTestModule(file) {
    if (hasCases(file.task)) super.printTestModule(file);
  }

  reportTestSummary(files, ...rest) {
    super.reportTestSummary(files.filter(hasCases), ...rest);
  }
}
