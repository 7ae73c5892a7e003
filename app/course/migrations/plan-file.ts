/** Up to 0.13.0, course.json had no `version`, and a chapter in `handIn` and `release` stood for other exercises. */
import { nonOptionalAmong, totalledAmong } from "../chapter-exercises";
import type { PlanFile } from "../plan/parse-plan-file";

/** The function that chooses, from all exercises of a chapter, those for which the chapter stands in this file. */
export const chapterMeaningIn = ({ version }: PlanFile): typeof totalledAmong =>
  version === undefined ? nonOptionalAmong : totalledAmong;
