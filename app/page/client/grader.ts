/** Grades answers in this tab, with the same steps and checks as the installed course. */
import { checkAnswer, type CheckParts, type HowToCheck } from "../../../lib/grade/check-answer";
import type { Bundled } from "../../../lib/grade/compiler/compile";
import {
  note,
  nothingYet,
  tookLonger,
  wasStopped,
  type Found,
  type Task,
  type Watching,
} from "../../../lib/grade/processes/messages";
import type { FromCells, PublishedExercises, ToCells } from "../../browser-kernel/messages";
import { courseRoot as root } from "../../browser-kernel/scope";
import type { ExerciseResult } from "../../course/contract";
import type { TabCompiler } from "./compiler";
import { outOfMemory, startWorker, type KernelFiles, type StartWorker } from "./worker";

const exercisesIn = async (files: KernelFiles): Promise<PublishedExercises> =>
  JSON.parse(await files.text("exercises.json")) as PublishedExercises;

/** @param source the answer to the exercise `id` */
export async function checkInTab(
  files: KernelFiles,
  compiler: TabCompiler,
  id: string,
  source: string,
  how: HowToCheck = {},
): Promise<ExerciseResult> {
  const published = (await exercisesIn(files))[id];
  if (published === undefined) throw new Error(`there is no exercise "${id}" here`);
  const checks = { id, path: `${root}/test/exercises/${id}.checks.ts`, text: published.checks };
  const path = `${root}/exercises/${id}.ts`;
  const answer = { root, path, source, exercise: published.outline, checks };
  return checkAnswer(checkParts(files, compiler), answer, { lines: true, ...how });
}

/** The grader's compile, type-check and judge steps. They also serve cells that call `check`. */
export const checkParts = (files: KernelFiles, compiler: TabCompiler): CheckParts => ({
  async compile(answer) {
    const wanted = String(answer.imports ?? []);
    const same = Object.values(await exercisesIn(files)).find(
      ({ outline }) => String(outline.imports ?? []) === wanted,
    );
    return (await compiler.ask({ kind: "answer", answer, library: same?.values ?? null })) as Bundled;
  },
  typeFaults: (file) => compiler.typeFaults(file).catch(() => []),
  async judge(task, { timeMsMax }, _root, watching = {}) {
    const program = await Promise.all(["library.js", "cells.js"].map((name) => files.text(name)));
    return judged(program.join(""), task, timeMsMax, watching, files.startJudge ?? files.start);
  },
});

/**
 * Judges an answer in its own worker, which can be terminated whatever the answer does.
 * @param program the script of the cells' worker, including the library
 */
function judged(
  program: string,
  task: Task,
  timeMsMax: number,
  watching: Watching,
  start: StartWorker = startWorker,
): Promise<Found> {
  const found = nothingYet();
  return new Promise((resolve) => {
    const settle = (): void => {
      clearTimeout(timer);
      watching.signal?.removeEventListener("abort", stop);
      worker.end();
      resolve(found);
    };
    const stop = (): void => {
      found.problems.push(wasStopped);
      settle();
    };
    watching.signal?.addEventListener("abort", stop);
    const timer = setTimeout(() => {
      found.unfinished.push(`the answer ${tookLonger(timeMsMax)}`);
      settle();
    }, timeMsMax);
    const worker = start(
      program,
      (data) => {
        const message = data as FromCells;
        if (message.kind !== "told") return;
        if (message.told.kind === "done") settle();
        else note(found, message.told, watching);
      },
      (why) => {
        if (why === outOfMemory) found.unfinished.push(`the answer was stopped, because ${why}`);
        else found.problems.push(`the answer could not be checked: ${why}`);
        settle();
      },
    );
    const message: ToCells = { kind: "judge", task };
    if (watching.signal?.aborted === true) stop();
    else worker.send(message);
  });
}
