/**
 * Connects the learner's work on disk to the library's grader. The server and the command line both use it, so they
 * share points and opened hints.
 */
import { grading } from "distlab";
import type { Grader } from "../../course/contract";
import { Answers } from "../answers";
import { Attempts, type Checks } from "../attempts";
import { DiskStore } from "./disk-store";
import type { Unsaved } from "../record";
import { Records } from "../records";
import { answerOrStub, answerPath, stubOf } from "./answers";
import { readIfPresent } from "./files";
import type { Places } from "../../course/places";

/** The options of a check. */
export type How = Pick<
  grading.CheckFileOptions,
  "seedOffset" | "types" | "timeMsMax" | "lines" | "isQuick" | "stage" | "onProgress" | "signal"
>;

const textAt = async (path: string): Promise<string | null> => (await readIfPresent(path))?.toString("utf8") ?? null;

const checksOf = (places: Places): Checks<How> => ({
  async about(id) {
    const { checks, kind, hints, difference, choices, stages } = grading.loadExercise(places.course, id);
    return { kind, maxScore: grading.pointsOf({ checks }), hints, difference, choices, stages };
  },
  solution: (id) => textAt(grading.exerciseFiles(places.course, id).solution),
  stageSolution: (id, stage) => textAt(grading.stageSolution(places.course, id, stage)),
  check: (id, _answer, how, kept) =>
    grading.checkFile({ root: places.course, id, path: answerOrStub(places, id), kept, ...how }),
});

/** A learner's answers, attempts, progress and predictions. */
export interface LearnersWork {
  readonly answers: Answers;
  readonly attempts: Attempts<How>;
  readonly records: Records;
}

export function learnersWork(places: Places, unsaved?: Unsaved): LearnersWork {
  const store = new DiskStore(places);
  const answers = new Answers(store, stubOf(places));
  const attempts = new Attempts(store, answers, checksOf(places), unsaved);
  return { answers, attempts, records: new Records(store, unsaved) };
}

/**
 * The grader behind the server's exercise API.
 * @param where the course's and the learner's folders, or one path for both
 */
export function courseGrader(where: Places | string): Grader {
  const places = typeof where === "string" ? { course: where, learner: where } : where;
  const { attempts } = learnersWork(places);
  return {
    has: (id) => grading.exerciseIds(places.course).includes(id),
    best: () => attempts.all(),
    state: (id) => attempts.state(id),
    check: (id, { isThorough = false, ...watching } = {}) =>
      attempts.check(id, { lines: true, isQuick: !isThorough, ...watching }),
    hint: (id) => attempts.hint(id),
    solution: (id, asked) => attempts.solution(id, asked),
    typeErrors: (id, content) => grading.diagnose(places.course, answerPath(places, id), content),
  };
}
