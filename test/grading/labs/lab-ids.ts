/** The ids of the course's labs, challenges and repairs, found without loading their checks. */
import { readFileSync } from "node:fs";
import { grading, root } from "../answers/both-ways";

export const labs = grading
  .exerciseIds(root)
  .filter((id) =>
    /grading\.(?:lab|challenge)\(|repairExercise/.test(readFileSync(grading.exerciseFiles(root, id).checks, "utf8")),
  );
