/** The text that earned a best score is kept, named once the answer differs from it, and can be restored. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { Answers } from "../../../app/work/answers";
import { Attempts, readAttempts } from "../../../app/work/attempts";
import { standingIn } from "../../../app/work/course-map";
import { mergeRecords } from "../../../app/work/merge-records";
import { attemptsPath } from "../../../app/work/record-paths";
import { MemoryStore } from "../../../app/work/text-store";
import { exerciseResult } from "../../../lib/course/grading/score";
import { commandLine } from "../cli/fakes";

const id = "05-two-generals/idempotent-receiver";

/** A learner whose answers earn the number with which they begin. */
function learner() {
  const store = new MemoryStore();
  const answers = new Answers(store, async () => "0 stub");
  const result = exerciseResult({ id, form: "plain", title: "", checks: [] } as never, []);
  const attempts = new Attempts(store, answers, {
    metadata: async () => ({ kind: "write", form: "plain", maxScore: 11, hints: [], difference: "" }),
    solution: async () => null,
    check: async (_id, text) => ({ ...result, passed: false, maxScore: 11, score: Number.parseInt(text) }),
  });
  const check = async (text: string): Promise<void> => {
    await answers.replace(id, text);
    await attempts.check(id);
  };
  const standing = async (): Promise<unknown[]> => {
    const { best, bestText } = await attempts.state(id);
    return [
      best,
      bestText,
      (await standingIn((await readAttempts(store))[id], { id, points: null }, answers)).changedSinceBest,
    ];
  };
  return { store, answers, check, standing };
}

test("the latest text with the best score outlasts a worse check, a stray key and a reset", async () => {
  const { answers, check, standing } = learner();
  await check("0 first");
  expect(await standing()).toEqual([0, undefined, undefined]);
  await check("11 first");
  await check("11 tidied");
  expect(await standing()).toEqual([11, "11 tidied", undefined]);
  for (const change of [() => check("3 worse"), () => answers.replace(id, "11 tidiedx"), () => answers.reset(id)]) {
    await change();
    expect(await standing()).toEqual([11, "11 tidied", "kept"]);
  }
});

test("a record of 0.12.0 has no text, and gets one from the next check that earns its score", async () => {
  const { store, check, standing } = learner();
  await check("11 first");
  const { bestText: _, ...old } = (await readAttempts(store))[id]!;
  await store.write(attemptsPath, JSON.stringify({ [id]: old }));
  expect(await standing()).toEqual([11, undefined, undefined]);
  await check("3 worse");
  expect(await standing()).toEqual([11, undefined, "not kept"]);
  await check("11 again");
  expect(await standing()).toEqual([11, "11 again", undefined]);
});

test("a loaded file brings the text of its better score, although its answer is older", async () => {
  const [here, loaded] = [learner(), learner()];
  await loaded.check("11 loaded");
  await here.check("4 newer");
  await mergeRecords(loaded.store, here.store, new Set());
  expect(await here.standing()).toEqual([11, "11 loaded", "kept"]);
});

test("list names a changed answer, and reset --best restores its text after a backup", async () => {
  const chapter = `---\ntitle: Two generals\nexercises: [{ "id": "${id}", "title": "Pay once", "points": 11 }]\n---\n%% ts a\n1\n`;
  const { root, type } = commandLine({ chapters: { "05-two-generals": chapter } });
  const files = {
    [`test/exercises/${id}.ts`]: "// stub",
    [`test/exercises/${id}.checks.ts`]: "",
    [`exercises/${id}.ts`]: "// worse",
    [attemptsPath]: JSON.stringify({ [id]: { score: 3, best: 11, maxScore: 11, bestText: "// right" } }),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  expect((await type("list")).out).toContain(
    `${id} has changed since it earned 11 of 11 points. npx distlab reset --best`,
  );
  const [backup] = /\.distlab\/kept\S+/.exec((await type("reset", "--best", id)).out)!;
  expect([`exercises/${id}.ts`, backup].map((path) => readFileSync(join(root, path), "utf8"))).toEqual([
    "// right",
    "// worse",
  ]);
  expect((await type("list")).out).not.toContain("has changed since");
});
