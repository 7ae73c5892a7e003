/**
 * Vitest's own report, with three changes. In a log, it says how far the run is. It leaves out the cases that the run
 * did not select, so that "skipped" means only "cannot run on this machine". And it fails a run that selected no case.
 */
import AnswerReporter from "./answer-reporter.mjs";

/** One line for each tenth of the files. */
const parts = 10;

/** Removes the unselected cases from a file or a group. The other reporters read the same objects. */
function keepSelected(suite, takes) {
  suite.tasks = suite.tasks.filter((task) => {
    if (task.type === "test") return task.mode !== "skip" || takes(task);
    keepSelected(task, takes);
    return task.mode !== "skip" || task.tasks.length > 0;
  });
}

const hasCases = (file) => file.tasks.length > 0 || file.result?.state === "fail";

export default class ProgressReporter extends AnswerReporter {
  #files = 0;
  #ended = 0;
  #failed = 0;
  #since = Date.now();

  onTestRunStart(specifications) {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
  }

  onTestModuleEnd(file) {
    const { testNamePattern } = this.ctx.config;
    keepSelected(file.task, (task) => testNamePattern?.test(task.fullTestName) ?? true);
    super.onTestModuleEnd(file);
    this.#ended += 1;
    if (!file.ok()) this.#failed += 1;
    // Vitest gives the reasons at the end, which a run that is cut short never reaches.
    for (const test of this.isTTY || file.project.name === "answers" ? [] : file.children.allTests("failed")) {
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
    if (files.some(hasCases)) return;
    this.error("No case was selected. Check the pattern after -t, or add --tier all.");
    process.exitCode = 1;
  }
}
