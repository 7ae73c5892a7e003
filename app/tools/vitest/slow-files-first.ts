/** The order in which Vitest starts the test files. */
import { BaseSequencer } from "vitest/node";
import type { TestSpecification } from "vitest/node";

/** On a fresh clone, Vitest starts the largest files first. These are small and slow, and would leave cores idle at the end. */
const slowFiles = [
  "notebooks/runs/needed-names",
  "programs/author/command",
  "programs/commands/release",
  "programs/work/term",
  "grading/labs/thorough",
  "grading/labs/course-labs",
  "grading/hostile/grade",
  "grading/answers/stories",
  "grading/labs/store-styles",
  "browser/solving/standing",
  "browser/solving/harm",
  "browser/site/first-visits",
  "browser/site/every-part",
  "browser/tab/browser-kernel",
  "install/installers/git",
];
const isSlow = ({ moduleId }: TestSpecification): boolean => slowFiles.some((name) => moduleId.includes(`/${name}.`));

export class SlowFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- the sequencer's method, not an array's
    const sorted = await super.sort(files);
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))];
  }
}
