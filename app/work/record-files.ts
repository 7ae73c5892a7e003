/** The files that hold a learner's records: what each contains, its migrations, and what follows if it cannot be read. */
import { earnedTasks, type EarnedTasks } from "../course/records/earned-tasks";
import { tableOf } from "../course/records/fields";
import { practiceAttempt, type PracticeAttempt } from "../course/records/practice-attempt";
import { prediction, type Prediction } from "../course/records/prediction";
import { progress, type Progress } from "../course/records/progress";
import { attemptRecord, type AttemptRecords } from "./attempt-record";
import { migrateAttempts } from "./migrations/attempts";
import { migrateProgress } from "./migrations/progress";
import { replacedBy, type RecordFile } from "./read-record";
import { attemptsPath, donePath, practicePath, predictionsPath, progressPath } from "./record-paths";

export const attemptsFile: RecordFile<AttemptRecords> = {
  path: attemptsPath,
  kind: tableOf(attemptRecord),
  migrate: migrateAttempts,
  hasLastGoodCopy: true,
  ifUnreadable: `Your points count as 0, and npx distlab check earns them again. ${replacedBy("The next check or hint")}`,
};

/** By the question's id. */
export const predictionsFile: RecordFile<Readonly<Record<string, Prediction>>> = {
  path: predictionsPath,
  kind: tableOf(prediction),
  hasLastGoodCopy: true,
  ifUnreadable: `The predictions in it count as unanswered. ${replacedBy("Your next prediction")}`,
};

export const progressFile: RecordFile<Progress> = {
  path: progressPath,
  kind: progress,
  migrate: migrateProgress,
  hasLastGoodCopy: true,
  ifUnreadable: `The course does not know where you left off. ${replacedBy("Opening a chapter")}`,
};

/** By the time and id of the attempt. */
export const practiceFile: RecordFile<Readonly<Record<string, PracticeAttempt>>> = {
  path: practicePath,
  kind: tableOf(practiceAttempt),
  hasLastGoodCopy: true,
  ifUnreadable: `The problems that you have solved count as new. ${replacedBy("Your next answer to a problem")}`,
};

/** Its migration needs the other records, so read it with `readEarnedTasks`. */
export const doneFile: RecordFile<EarnedTasks> = {
  path: donePath,
  kind: earnedTasks,
  hasLastGoodCopy: true,
  ifUnreadable:
    "A chapter that has gained tasks since you finished it counts as unfinished. Repair or delete the file.",
};

export const learnersFiles: readonly RecordFile<object>[] = [
  attemptsFile,
  predictionsFile,
  progressFile,
  practiceFile,
  doneFile,
];
