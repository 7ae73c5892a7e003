/**
 * Connects the learner's work on disk to the library's grader. The server and the command line both use it, so they
 * share points and opened hints.
 */
import { totalmem } from "node:os";
import { grading } from "distlab";
import { usableCores } from "../../course/cpu-count";
import type { Grader } from "../../course/api-types";
import { checksVersionOf } from "../../course/checks-version";
import { readStepCode } from "../../course/lab-step-code";
import { Answers } from "../answers";
import { Attempts, type ExerciseChecker } from "../attempts";
import { DiskStore } from "./disk-store";
import type { SaveErrorHandler } from "../json-file";
import { ProgressRecords } from "../progress-records";
import { answerOrStubPath, answerPath, createStubReader } from "./answers";
import { readIfPresent } from "./files";
import type { CourseFolders } from "../../course/folders";

export type DiskCheckOptions = Pick<
  grading.CheckFileOptions,
  "seedOffset" | "types" | "timeMsMax" | "lines" | "isQuick" | "stage" | "onProgress" | "onFirstResult" | "signal"
>;

/** How many cores share a lab's runs: up to eight, with a gigabyte of memory for each. */
export function learnersCores(): number {
  const gigabytes = Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 30;
  return Math.max(1, Math.min(8, usableCores(), Math.floor(gigabytes)));
}

const readText = async (path: string): Promise<string | null> => (await readIfPresent(path))?.toString("utf8") ?? null;

const createChecker = (folders: CourseFolders): ExerciseChecker<DiskCheckOptions> => ({
  async metadata(id) {
    // `difference` is a note on how the reference solution differs from other right answers.
    const { checks, kind, form, hints, difference, choices, stages } = grading.loadExercise(folders.course, id);
    const checksVersion = checksVersionOf(folders.course, id);
    return { kind, form, maxScore: grading.pointsOf({ checks }), hints, difference, choices, stages, checksVersion };
  },
  solution: (id) => readText(grading.exerciseFiles(folders.course, id).solution),
  stageSolution: (id, stage) => readText(grading.stageSolution(folders.course, id, stage)),
  stepCode: async (id, step) => readStepCode(folders.course, id, step),
  check: (id, answer, options, failingRuns, firstStage) =>
    grading.checkFile({
      root: folders.course,
      id,
      path: answerOrStubPath(folders, id),
      source: answer,
      kept: failingRuns,
      firstStage: options.stage ?? firstStage,
      cores: learnersCores(),
      ...options,
    }),
});

/** A learner's answers, attempts, progress and predictions. */
export interface LearnersWork {
  readonly answers: Answers;
  readonly attempts: Attempts<DiskCheckOptions>;
  readonly records: ProgressRecords;
}

export function openLearnersWork(folders: CourseFolders, onSaveError?: SaveErrorHandler): LearnersWork {
  const store = new DiskStore(folders);
  const answers = new Answers(store, createStubReader(folders));
  const attempts = new Attempts(store, answers, createChecker(folders), onSaveError);
  return { answers, attempts, records: new ProgressRecords(store, onSaveError) };
}

/**
 * The grader behind the server's exercise API.
 * @param location the course's and the learner's folders, or one path for both
 */
export function courseGrader(location: CourseFolders | string): Grader {
  const folders = typeof location === "string" ? { course: location, learner: location } : location;
  let reportSaveError: (() => void) | undefined;
  const { attempts } = openLearnersWork(folders, () => reportSaveError?.());
  return {
    onSaveError: (report) => void (reportSaveError = report),
    has: (id) => grading.exerciseIds(folders.course).includes(id),
    bestScores: () => attempts.all(),
    state: (id, running) => attempts.state(id, running),
    // `lines` records which of the answer's lines ran in a failing case, for the page to show.
    check: (id, request) => attempts.check(id, { lines: true, ...request }),
    hint: (id) => attempts.hint(id),
    solution: (id, isRequested, step) => attempts.solution(id, isRequested, step),
    typeErrors(id, content) {
      // The page asks while the learner types, so a check is likely to follow.
      grading.warmUp(folders.course);
      return grading.diagnose(folders.course, answerPath(folders, id), content);
    },
  };
}
