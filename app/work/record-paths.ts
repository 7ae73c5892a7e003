/** The paths of the learner's records. */
export const attemptsPath = ".distlab/exercises.json";
export const predictionsPath = ".distlab/predictions.json";
export const donePath = ".distlab/done.json";
export const progressPath = ".distlab/progress.json";
export const practicePath = ".distlab/practice.json";
export const sourcePath = ".distlab/source.json";
