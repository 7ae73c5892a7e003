/** The points that the page shows for a chapter or a week are the ones that `distlab grade` gives out. */
import { expect, test } from "vitest";
import { grading } from "distlab";
import { resolveGradedIds } from "../../../app/cli/commands/exercise-arguments";
import type { Context } from "../../../app/cli/context";
import { nonOptionalAmong } from "../../../app/course/chapter-exercises";
import { chapterPointsOf } from "../../../app/course/completion";
import { courseRoot } from "../../../app/course/paths";
import { handInOf } from "../../../app/course/plan/follow-plan";
import { assignmentOf } from "../../../app/course/plan/plan";
import { resolvePlan } from "../../../app/course/plan/resolve-plan";
import twelveWeeks from "../../../app/course/plan/twelve-weeks.json";
import { CourseReader } from "../../../app/course/read-contents";

const root = courseRoot();

const gradersTotal = (ids: readonly string[], stage?: number): number =>
  ids.reduce((sum, id) => sum + grading.pointsOf(grading.upToStage(grading.loadExercise(root, id), stage)), 0);

test("each chapter's and each week's total on the page is the grader's", async () => {
  const chapters = (await new CourseReader({ course: root, learner: root }, "overview").chapters())
    .filter(({ exercises }) => exercises.length > 0)
    .map((chapter) => ({
      ...chapter,
      predictions: [],
      exercises: chapter.exercises.map((one) => ({ ...one, best: 0, passed: false })),
    }));
  expect(chapters.length).toBeGreaterThan(20);
  for (const chapter of chapters) {
    const { ids } = await resolveGradedIds({ root, learner: root } as Context, [chapter.id.slice(0, 2)]);
    expect(gradersTotal(ids), chapter.id).toBe(chapterPointsOf(chapter).total);
  }
  const plan = resolvePlan(twelveWeeks, root);
  for (const week of plan.weeks) {
    const { exercises, stage } = assignmentOf(plan, week.number);
    const shown = handInOf(week, chapters).reduce((sum, { points }) => sum + points, 0);
    expect(gradersTotal(exercises, stage), week.title).toBe(shown);
  }
});

test("a course.json of 0.13.0 gets the exercises that it got then: mark a new one in these chapters as optional", () => {
  const chapters = [...Map.groupBy(grading.exerciseIds(root), (id) => id.slice(0, 2))].filter(
    ([number]) => number <= "28",
  );
  expect(chapters.map(([, ids]) => nonOptionalAmong(root, ids).length)).toEqual([
    3, 3, 4, 5, 4, 4, 6, 5, 4, 5, 4, 4, 5, 4, 5, 3, 4, 4, 3, 3, 3, 3, 3, 1, 4, 1, 1, 4,
  ]);
});
