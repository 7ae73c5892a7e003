/** Random terms: each week the teacher changes the course, and the learner works, updates, and goes on working. */
import { existsSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { activities, copies, Learner } from "./learner";
import { changes, Teacher, ways } from "./teacher";

/** Git takes most of an update's time, so half of the stops come at one of its writes. */
const stops = fc.oneof(
  fc.record({ among: fc.constant("all" as const), writes: fc.nat(30) }),
  fc.record({ among: fc.constant("git's" as const), writes: fc.integer({ min: 1, max: 7 }) }),
);

/** One to three actions of these kinds, each with a number that chooses its file or cell. */
const some = <Kind extends string>(kinds: readonly Kind[]) =>
  fc.array(fc.tuple(fc.constantFrom(...kinds), fc.nat(11)), { minLength: 1, maxLength: 3 });

/** Each item is in the subset with this chance. */
const subsetOf = <Kind extends string>(kinds: readonly Kind[], percentOf: (kind: Kind) => number) =>
  fc
    .tuple(...kinds.map(() => fc.nat(99)))
    .map((draws) => kinds.filter((kind, index) => draws[index]! < percentOf(kind)))
    .filter((subset) => subset.length > 0);

const commonActions = new Set(["cell", "stub", "revert", "answer", "note in the page", "commit"]);
const chance = (kind: string): number => (commonActions.has(kind) ? 65 : 30);

/** Swarm testing: a term uses only some kinds of actions, so that these meet often, and no fault hides another. */
export const terms = fc
  .tuple(
    subsetOf(changes, chance),
    subsetOf(ways, (way) => (way === "commit" ? 100 : 30)),
    subsetOf(activities, chance),
    fc.boolean(),
  )
  .chain(([itsChanges, itsWays, itsActivities, hasStops]) => {
    const week = fc.record({
      changes: some(itsChanges),
      way: fc.constantFrom(...itsWays),
      before: fc.option(some(itsActivities), { freq: 2, nil: [] }),
      stop: hasStops ? fc.option(stops, { freq: 4, nil: undefined }) : fc.constant(undefined),
      after: some(itsActivities),
    });
    return fc.record({
      copy: fc.oneof(fc.constantFrom("clone" as const, "teacher's clone" as const), fc.constantFrom(...copies)),
      weeks: fc.array(week, { minLength: 1, maxLength: 8 }),
    });
  });

/** In memory, if possible: waiting for the disk would take much of a term's time. */
const quickFolder = existsSync("/dev/shm") ? "/dev/shm" : tmpdir();

type Term = typeof terms extends fc.Arbitrary<infer Value> ? Value : never;

/** @throws Error if a property is broken, or an update that was not stopped fails */
export async function playTerm({ copy, weeks }: Term): Promise<void> {
  const top = realpathSync(mkdtempSync(join(quickFolder, "distlab-term-")));
  try {
    const teacher = new Teacher(top, copy === "teacher's clone");
    await teacher.publish("commit");
    const learner = new Learner(top, copy, teacher);
    for (const { way, before, stop, after, ...thisWeek } of weeks) {
      for (const change of thisWeek.changes) teacher.change(...change);
      await teacher.publish(way);
      for (const activity of before) await learner.work(...activity);
      await learner.update(stop);
      for (const activity of after) await learner.work(...activity);
    }
    await learner.update();
  } finally {
    rmSync(top, { recursive: true, force: true, maxRetries: 5 });
  }
}
