/** `distlab check`: judges answers and says why one is wrong; with `--watch`, again whenever a file is saved. */
import { existsSync, statSync, watch } from "node:fs";
import { basename, dirname, resolve as resolvePath } from "node:path";
import { InvalidArgumentError, Option } from "commander";
import type { Command } from "commander";
import { grading } from "distlab";
import { answerOrStub, answerPath, prepareAnswers } from "../../work/disk/answers";
import { makeFolder } from "../../work/disk/files";
import { learnersWork, type How } from "../../work/disk/grader";
import { placesOf, shownPath, tellUnsaved } from "../context";
import type { Context } from "../context";
import { exitCodes, UsageError } from "../errors";
import { counted, duration, StatusLine } from "../terminal";
import { emphasis, idsFrom, seedOffset, stageOption } from "./exercise-ids";

interface Flags {
  readonly watch?: true;
  readonly solutions?: true;
  readonly file?: string;
  readonly json?: true;
  readonly full?: true;
  readonly seedFrom?: string;
  readonly types: boolean;
  readonly timeout?: number;
  readonly thorough?: true;
  readonly stage?: number;
  /** With a seed alone, the check is 0 until `--stage` has named it. */
  readonly replay?: readonly [check: number, seed: number];
}

function readSeconds(typed: string): number {
  const seconds = Number(typed);
  if (seconds >= 1 && seconds <= 3600) return seconds;
  throw new InvalidArgumentError("Allowed is a number of seconds from 1 to 3600.");
}

function readReplay(typed: string): Flags["replay"] {
  const [, check = 0, seed] = /^(?:([1-9]\d*):)?(\d{1,15})$/.exec(typed) ?? [];
  if (seed !== undefined) return [Number(check), Number(seed)];
  throw new InvalidArgumentError("Allowed is a seed, such as 1306.");
}

export function define(command: Command, context: Context, finish: (exitCode: number) => void): void {
  command
    .argument("[id...]", "NN-slug/name, or a chapter: 05 (default: every exercise that you have started)")
    .option("-w, --watch", "check again whenever a file is saved, until Ctrl-C")
    .option("--solutions", "check the course's own solutions instead of your files")
    .addOption(
      new Option("--file <file>", "check this file instead of your answer; records no points").conflicts("solutions"),
    )
    .option("--seed-from <text>", "derive the seeds from this text, for example your name")
    .option("--no-types", "skip the type check")
    .option("--full", "print long failing runs in full")
    .option("--thorough", "check an exercise with stages thoroughly, which awards its points")
    .addOption(stageOption())
    .option("--replay <seed>", "show the run of one seed, in the stage that --stage names", readReplay)
    .option("--timeout <seconds>", "give up an exercise after this time (default: 120, with stages 1800)", readSeconds)
    .option("--json", "print the results as JSON (docs/schemas/check.schema.json)")
    .addHelpText("after", "\nExit code: 0 if everything passed, 1 otherwise.")
    .action(async (typed: readonly string[], flags: Flags) => {
      const path = typed.find((one) => one.endsWith(".ts"));
      if (path !== undefined)
        throw new UsageError(
          `${path} is no exercise; to check a file, write for example: distlab check 24 --file ${path}`,
        );
      const ids = await idsFrom(context, typed, flags.solutions === true);
      if (flags.file !== undefined) refuseFile(flags.file, typed.length === 0 ? [] : ids, context);
      else if (flags.solutions !== true) {
        for (const remark of await prepareAnswers(placesOf(context), ids)) context.error.line(remark);
      }
      const how = withReplayedCheck(ids, flags, context);
      if (flags.watch === true) return watching(ids, how, context);
      finish(await checkAll(ids, how, context));
    });
}

function refuseFile(file: string, ids: readonly string[], { cwd }: Context): void {
  if (ids.length === 0) throw new UsageError(`--file needs an exercise, as in: distlab check 24 --file ${file}`);
  if (ids.length > 1) throw new UsageError(`--file needs one exercise; choose from ${ids.join(", ")}`);
  if (statSync(resolvePath(cwd, file), { throwIfNoEntry: false })?.isFile() !== true)
    throw new UsageError(`--file is ${file}, and there is no such file`);
}

/** The file that is checked instead of the learner's answer, if any. */
function otherFile(id: string, { file, solutions }: Flags, { root, cwd }: Context): string | undefined {
  if (file !== undefined) return resolvePath(cwd, file);
  return solutions === true ? grading.exerciseFiles(root, id).solution : undefined;
}

/** `--replay 4:1306` names a check by its number, and `--stage 3 --replay 1306` the last check of a stage. */
function withReplayedCheck(ids: readonly string[], flags: Flags, { root }: Context): Flags {
  if (flags.replay === undefined) return flags;
  const exercise = ids.length === 1 ? grading.loadExercise(root, ids[0]!) : undefined;
  if (exercise?.stages === undefined) throw new UsageError("--replay needs one exercise, which has stages");
  const { length } = exercise.checks;
  const number = flags.replay[0] || exercise.checks.findLastIndex(({ stage }) => stage === flags.stage) + 1;
  if (number === 0) throw new UsageError(`--replay needs --stage, from 1 to ${exercise.stages.length}`);
  if (number > length)
    throw new UsageError(`--replay names check ${number}; ${exercise.id} has ${counted(length, "check")}`);
  return { ...flags, replay: [number, flags.replay[1]] };
}

async function checkAll(ids: readonly string[], flags: Flags, context: Context): Promise<number> {
  const exercises: grading.ExerciseResult[] = [];
  const stopper = new AbortController();
  // The stages that a thorough check has finished keep their points.
  const release = flags.thorough === true ? context.onInterrupt(() => stopper.abort()) : undefined;
  for (const id of ids) {
    if (stopper.signal.aborted) break;
    const result = await checkOne(id, flags, context, stopper.signal);
    exercises.push(result);
    if (flags.json !== true) context.out.line(`${explained(result, flags, context)}\n`);
  }
  release?.();
  const score = exercises.reduce((sum, one) => sum + one.score, 0);
  const maxScore = exercises.reduce((sum, one) => sum + one.maxScore, 0);
  if (flags.json === true) {
    const told = exercises.map((one) => ({ ...one, checks: one.checks.map(withoutPictures) }));
    context.out.line(JSON.stringify({ score, maxScore, exercises: told }, null, 2));
  } else if (ids.length === 0)
    context.out.line("You have not started an exercise yet: distlab next shows the next one.");
  else if (ids.length > 1) context.out.line(`${score} of ${counted(maxScore, "point")}`);
  if (stopper.signal.aborted) return exitCodes.interrupted;
  const isRight = ({ passed, checks }: grading.ExerciseResult): boolean =>
    flags.replay === undefined ? passed : checks[flags.replay[0] - 1]?.passed === true;
  return exercises.every(isRight) ? 0 : 1;
}

function explained(result: grading.ExerciseResult, flags: Flags, { out }: Context): string {
  const { id, checks, passed, isQuick } = result;
  const manner = { emphasis: emphasis(out), full: flags.full === true };
  const replayed = flags.replay && checks[flags.replay[0] - 1];
  if (replayed) return grading.explainCheck(replayed, manner);
  if (flags.file !== undefined) {
    // A notebook's `replay` would run the learner's answer instead of this file.
    const ofFile = { ...result, checks: checks.map(({ replay: _replay, ...check }) => check) };
    return grading.explainResult(ofFile, { ...manner, seeAll: "the same command with --full" });
  }
  const told = grading.explainResult(result, manner);
  if (flags.solutions === true) return told;
  const failing = checks.findIndex((check) => !check.passed);
  const { seed, stage } = checks[failing] ?? {};
  const again =
    checks[failing + 1]?.stage === stage ? `--replay ${failing + 1}:${seed}` : `--stage ${stage} --replay ${seed}`;
  const more = [
    ...(seed === undefined ? [] : [["This seed again:", `check ${id} ${again}`]]),
    ...(isQuick === true && result.score > 0 ? [["For the points:", `check ${id} --thorough`]] : []),
    ...(passed ? [] : [["More help:", `hint ${id}`]]),
  ].map(([lead = "", command]) => `  ${out.style("dim", lead)} distlab ${command}`);
  return more.length === 0 ? told : `${told}\n\n${more.join("\n")}`;
}

function withoutPictures({ run, ...check }: grading.CheckResult): object {
  if (run === undefined) return check;
  const { bundle: _bundle, ...words } = run;
  return { ...check, run: words };
}

const barWidth = 20;

async function checkOne(
  id: string,
  flags: Flags,
  context: Context,
  signal: AbortSignal,
): Promise<grading.ExerciseResult> {
  const status = new StatusLine(context.error);
  const onProgress = ({ share, check }: grading.CheckProgress): void =>
    status.show(`[${"#".repeat(Math.floor(share * barWidth)).padEnd(barWidth)}] ${check}`);
  const { types, timeout, stage, thorough } = flags;
  const how = { seedOffset: seedOffset(flags.seedFrom), types, timeMsMax: timeout && timeout * 1000, stage };
  try {
    return await judged(id, { ...how, isQuick: thorough !== true, onProgress, signal }, flags, context);
  } finally {
    status.clear();
  }
}

function judged(id: string, how: How, flags: Flags, context: Context): Promise<grading.ExerciseResult> {
  const { root, learner } = context;
  const other = otherFile(id, flags, context);
  const path = other ?? answerOrStub(placesOf(context), id);
  if (flags.replay !== undefined) {
    const only = grading.loadExercise(root, id).checks[flags.replay[0] - 1]!.name;
    return grading.checkFile({
      root,
      id,
      path,
      ...how,
      stage: undefined,
      only,
      seed: flags.replay[1],
      drawings: "all",
    });
  }
  if (other !== undefined) return grading.checkFile({ root, id, path, ...how });
  if (root === learner && !existsSync(answerPath(placesOf(context), id))) {
    context.error.line(
      `exercises/${id}.ts is missing, so the original file is checked: distlab reset ${id} restores it`,
    );
  }
  return learnersWork(placesOf(context), tellUnsaved(context)).attempts.check(id, how);
}

/** Resolves at Ctrl-C. Editors save by renaming, so it is the folders that are watched. */
async function watching(ids: readonly string[], flags: Flags, context: Context): Promise<void> {
  if (ids.length === 0)
    throw new UsageError(
      "--watch needs an exercise: you have not started one yet, and distlab next shows the next one",
    );
  const answers = new Map(ids.map((id) => [otherFile(id, flags, context) ?? answerPath(placesOf(context), id), id]));
  const waiting = new Map<string, ReturnType<typeof setTimeout>>();
  let work: Promise<void> = Promise.resolve();
  const stoppers = new Map<string, AbortController>();
  const queue = (id: string): void => {
    // A thorough check of a text that has changed since is not worth waiting for.
    if (flags.thorough === true) stoppers.get(id)?.abort();
    const { signal } = stoppers.set(id, new AbortController()).get(id)!;
    work = work
      .then(() => checkAgain(id, ids, flags, context, signal))
      .catch((error: unknown) => context.error.line(String(error)));
  };
  /** Debounce: some editors write a file in several steps. */
  const soon = (id: string): void => {
    clearTimeout(waiting.get(id));
    waiting.set(id, setTimeout(queue, 60, id));
  };
  const folders = new Set([...answers.keys()].map((path) => dirname(path)));
  await Promise.all([...folders].map(makeFolder));
  const watchers = [...folders].map((folder) =>
    watch(folder, (_event, name) => {
      for (const [path, id] of answers) {
        if (dirname(path) === folder && (name === null || basename(path) === name)) soon(id);
      }
    }).on("error", (error) => context.error.line(`watching failed: ${error.message}`)),
  );
  for (const id of ids) queue(id);
  await new Promise<void>((resolve) => context.onInterrupt(resolve));
  for (const watcher of watchers) watcher.close();
  for (const timer of waiting.values()) clearTimeout(timer);
  if (flags.thorough === true) for (const stopper of stoppers.values()) stopper.abort();
  await work;
}

async function checkAgain(
  id: string,
  ids: readonly string[],
  flags: Flags,
  context: Context,
  signal: AbortSignal,
): Promise<void> {
  const result = await checkOne(id, flags, context, signal);
  if (signal.aborted) return;
  const what =
    ids.length === 1 ? (flags.file ?? shownPath(context, `exercises/${id}.ts`)) : `one of ${ids.length} files`;
  if (context.out.isTerminal && ids.length === 1) context.out.write("\u001B[2J\u001B[H");
  context.out.line(explained(result, flags, context));
  context.out.line(`\nchecked in ${duration(result.milliseconds)}; waiting for ${what} to be saved (Ctrl-C ends)`);
}
