/** Tests that the solution passes the runs that are shown against wrong answers. */
import { readFileSync } from "node:fs";
import { grading, shrinkRun, simulate } from "distlab";
import type * as distlab from "distlab";
import { expect, test, vi } from "vitest";
import { root } from "./both-ways";
import { loaded, solutionOf, withTimeLimit, wrongAnswersTo } from "./mistakes";

type SeedsCheck = grading.Check & { readonly options: grading.SeedsOptions };

// These checks keep their options, and the end of their runs.
vi.mock("distlab", async () => {
  const { library } = await import("./both-ways");
  const seeds = ({ wrongAtMs: _end, ...options }: grading.SeedsOptions): SeedsCheck => ({
    ...library.grading.seeds(options),
    options,
  });
  return { ...library, grading: { ...library.grading, seeds } };
});

/** What goes wrong if this answer gets the run's moves or faults. */
function failureIn(
  { traced }: grading.FailingRun,
  { options }: SeedsCheck,
  answer: grading.Answer,
): string | undefined {
  const { run, check, properties = check && [] } = options.simulate(answer);
  if ("schedule" in traced) {
    const { schedule, participants } = traced as distlab.ScheduledRun;
    const simulation = { seed: participants.seed, ...run(Number(participants.seed)) };
    const all = properties && [...(simulation.properties ?? []), ...properties];
    return shrinkRun(simulation, { schedule, movesMax: 0, ...(all && { properties: all }) })?.sentence;
  }
  const shown = (traced as distlab.Run).options;
  const { network = {}, faults = [], seed = 1 } = shown;
  try {
    const verdict = check!(simulate({ ...run(Number(seed)), network, faults, seed, trace: true }));
    return verdict === true ? undefined : String(verdict);
  } catch (error) {
    return String(error);
  }
}

export const gateExercise = "04-back-pressure/bounded-queue";

export function testShownRuns(id: string): void {
  const path = grading.exerciseFiles(root, id).checks;
  if (!readFileSync(path, "utf8").includes("grading.seeds(")) return;
  test(`the solution of ${id} passes the runs that are shown`, async () => {
    const exercise = (await import(path)).default as grading.Exercise;
    const checks = exercise.checks.filter((check): check is SeedsCheck => "options" in check);
    const solution = await loaded(id, solutionOf(id));
    let failureCount = 0;
    for (const { name, source } of wrongAnswersTo(id)) {
      const answer = await loaded(id, source);
      const onFailure: grading.RunOptions["onFailure"] = ({ name: claim, outcome: { run } }) => {
        failureCount += 1;
        const check = checks.find((one) => one.name === claim)!;
        const failure = run && solution.inOneCheck!(() => failureIn(run, check, solution));
        expect.soft(failure, `${name}: ${claim}`).toBeUndefined();
      };
      const withoutSmallCases = checks.map(({ smallCase: _small, largeCase: _large, ...check }) => check);
      withTimeLimit(300_000, () =>
        grading.runChecks({ ...exercise, checks: withoutSmallCases }, answer, { drawings: "none", onFailure }),
      );
    }
    expect(failureCount).toBeGreaterThan(0);
  });
}
