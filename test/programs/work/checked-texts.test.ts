/** A text that was checked recently has its own verdict whenever it is the answer again, and any other is marked. */
import { beforeEach, describe, expect, test, vi } from "vitest";
import { Answers, exercisePath } from "../../../app/work/answers";
import { Attempts } from "../../../app/work/attempts";
import { standingIn } from "../../../app/work/course-map";
import { mergeRecords } from "../../../app/work/merge-records";
import { attemptsPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";
import type { ExerciseForm } from "../../../lib/course/grading/result";
import { exerciseOf, id, judge, stub } from "../page/state/levels";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"] });
  return () => void vi.useRealTimers();
});

/** Its versions are not fingerprints, as on a disk. */
class OtherStore extends MemoryStore {
  override versionOf = (text: string): string => `version of ${text}`;
}

function openWork(form: ExerciseForm, store: MemoryStore = new OtherStore()) {
  const course = { checksVersion: "first", printed: [] as string[] };
  const answers = new Answers(store, async () => stub);
  const attempts = new Attempts(store, answers, {
    metadata: async () => ({ ...exerciseOf(form), checksVersion: course.checksVersion }),
    solution: async () => null,
    check: async (_id, text) => ({ ...judge(form, text), printed: course.printed }),
  });
  const write = async (text: string): Promise<void> => {
    vi.advanceTimersByTime(1000);
    await answers.save(id, text, (await answers.read(id)).version);
  };
  const check = async (...texts: string[]): Promise<void> => {
    for (const text of texts) {
      await write(text);
      vi.advanceTimersByTime(1000);
      await attempts.check(id);
    }
  };
  /** The score of the result that is shown, and why that is out of date. */
  const shown = async () => {
    const { last, outdated } = await attempts.state(id);
    return [last?.result.score, outdated];
  };
  const record = async () => (await attempts.all())[id]!;
  return { course, store, answers, attempts, write, check, shown, record };
}

describe.each(["plain", "prediction", "lab", "repair", "design"] as const)("in a %s exercise", (form) => {
  type Work = ReturnType<typeof openWork>;
  const ways = {
    "a save": ({ write }: Work, text: string) => write(text),
    "reset --best": ({ answers }: Work, text: string) => answers.replace(id, text),
    "another editor": ({ store }: Work, text: string) => store.write(exercisePath(id), text.replace("\n", "\r\n")),
  };

  test.each(Object.entries(ways))("a text that %s brings back stands as after its check", async (_way, bringBack) => {
    const work = openWork(form);
    const standing = async () => {
      const { ticks, stage, complaint, failure, hintCount, outdatedTicks, isBestEarlier } =
        await work.attempts.state(id);
      const { checkedAt: _at, ...listed } = await standingIn(await work.record(), { id, points: 3 }, work.answers);
      return { ticks, stage, complaint, failure, hintCount, outdatedTicks, isBestEarlier, listed };
    };
    await work.check("2 good\n");
    const afterCheck = await standing();
    await work.answers.reset(id);
    await work.check(stub, "1 worse", "x broken");
    await bringBack(work, "2 good\n");
    expect([await work.shown(), await standing()]).toEqual([[2, null], afterCheck]);
    await work.write("2 good, edited");
    expect([await work.shown(), (await standing()).ticks]).toEqual([[2, "text"], afterCheck.ticks]);
    await work.check("0 new");
    await work.write("0 new, edited");
    expect(await work.shown()).toEqual([0, "text"]);
  });

  test("a verdict of older checks is out of date until the text is checked again, and its points stay", async () => {
    const { course, attempts, check, write, shown } = openWork(form);
    await check("3 a", "1 b");
    course.checksVersion = "second";
    await write("3 a");
    expect([await shown(), await attempts.state(id)]).toMatchObject([[3, "checks"], { best: 3, passed: true }]);
    await check("3 a", "2 c");
    await write("3 a");
    expect(await shown()).toEqual([3, null]);
  });
});

test("restoring a text is no check, so that hint and debug go on with the exercise that was checked last", async () => {
  const { answers, check, write, record } = openWork("lab");
  await check("2 a", "1 b");
  const lastCheckAt = new Date().toISOString();
  await write("2 a");
  await write("2 a, edited");
  expect(await standingIn(await record(), { id, points: 3 }, answers)).toMatchObject({
    stage: 3,
    checkedAt: lastCheckAt,
  });
});

test.each([true, false])(
  "the texts of both copies keep their verdicts in an import (answer taken: %s)",
  async (isTaken) => {
    const [mine, theirs] = [openWork("repair"), openWork("repair", new MemoryStore())];
    await mine.check("0 mine", "1 mine");
    await theirs.check("3 theirs", "2 theirs");
    for (let count = 0; count < 2; count++)
      await mergeRecords(theirs.store, mine.store, new Set(isTaken ? [exercisePath(id)] : []));
    expect((await mine.record()).earlierChecks).toHaveLength(3);
    for (const [score, text] of ["0 mine", "1 mine", "2 theirs", "3 theirs"].entries()) {
      await mine.write(text);
      expect(await mine.shown()).toEqual([score, null]);
    }
  },
);

test("a check that is stored without a fingerprint beside the earlier ones is the newest of its text", async () => {
  const { store, check, write, shown, record } = openWork("plain");
  await check("2 a", "1 b");
  await write("2 a");
  const last = { at: new Date().toISOString(), version: store.versionOf("2 a"), result: judge("plain", "3") };
  await store.write(attemptsPath, JSON.stringify({ [id]: { ...(await record()), last } }));
  await check("0 c");
  await write("2 a");
  expect(await shown()).toEqual([3, null]);
});

test.each([
  ["small", 0, 7],
  ["large", 25_000, 3],
])("of many %s results, only the newest and that of the best text are kept", async (_size, length, count) => {
  const { course, check, write, shown, record } = openWork("lab");
  course.printed = ["x".repeat(length)];
  await check("3 best", ...Array.from({ length: 12 }, (_, index) => `1 try ${index}`), "2 last");
  expect((await record()).earlierChecks).toHaveLength(count);
  const shownFor = (text: string) => write(text).then(shown);
  expect(await shownFor("1 try 0")).toEqual([2, "text"]);
  expect(await shownFor("1 try 11")).toEqual([1, null]);
  expect(await shownFor("3 best")).toEqual([3, null]);
});
