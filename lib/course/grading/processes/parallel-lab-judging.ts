/**
 * `judgeLab` judges a lab's stages, starting with the one that the learner works on (`firstStage`), on several cores.
 *
 * A stage consists of parts: its exhaustive search, then one run per seed. A judge on each core plays a share of them,
 * and reports only those that do not fail. One more judge then gets the parts before the first gap as `finished`, plays
 * the rest in order, and gives the verdict. So the report is the same for any number of cores.
 */
import type { StagePart } from "../../labs/judge/worker-results";
import type { CheckProgress, CheckResult } from "../result";
import type { Outline } from "../score";
import { asksForChecks, coreOf } from "./messages";
import type { CheckProgressOptions, ChecksRequest, JudgeReport, JudgeRequest, StageCheckOptions } from "./messages";

/** Starts a judge of the answer. A request for checks adds to the options with which the answer is being checked. */
export type StartJudge = (request: JudgeRequest, watch: CheckProgressOptions) => Promise<JudgeReport>;

/** Like `start`, but each request for checks has these options. */
export const withCheckOptions =
  (start: StartJudge, options: ChecksRequest): StartJudge =>
  (request, watch) =>
    start(asksForChecks(request) ? { ...request, ...options } : request, watch);

/** How the work on a lab is arranged. Neither option changes the result. */
export interface LabScheduleOptions {
  /** The stage to check before all others. `onProgress` gets its verdict. Default 1. */
  readonly firstStage?: number | undefined;
  /** How many cores share the runs. Default 1. */
  readonly cores?: number | undefined;
}

/** Fewer parts than this take less time than starting more judges. */
const minSharedParts = 250;

/** Starts a judge on each core, and collects their parts of `stages`. The judges do not wait for each other. */
class SharedParts {
  private readonly parts = new Map<number, StagePart[]>();
  private readonly endedCores = new Set<number>();
  private readonly stopper = new AbortController();
  private onChange = (): void => {};

  constructor(
    start: StartJudge,
    stages: readonly number[],
    private readonly cores: number,
    private readonly signal: AbortSignal | undefined,
  ) {
    signal?.addEventListener("abort", this.stop);
    for (const stage of stages) this.parts.set(stage, []);
    const onPart = (stage: number, index: number, part: StagePart): void => {
      this.parts.get(stage)![index] = part;
      this.onChange();
    };
    for (let core = 0; core < cores; core++) {
      const onEnd = (): void => {
        this.endedCores.add(core);
        this.onChange();
      };
      void start({ kind: "share", stages, core, cores }, { onPart, signal: this.stopper.signal }).then(onEnd, onEnd);
    }
  }

  /** Waits for a stage's `count` parts. If a core ends without its part, returns only the parts before that one. */
  async of(stage: number, count: number, onProgress: (share: number) => void): Promise<readonly StagePart[]> {
    const parts = this.parts.get(stage)!;
    for (let index = 0; index < count; index++) {
      onProgress(index / count);
      while (parts[index] === undefined) {
        if (this.endedCores.has(coreOf(stage, index, this.cores))) return parts.slice(0, index);
        await new Promise<void>((resolve) => (this.onChange = resolve));
      }
    }
    return parts;
  }

  readonly stop = (): void => {
    this.signal?.removeEventListener("abort", this.stop);
    this.stopper.abort();
  };
}

/** Whether each stage ends with the check of a lab. */
export const isLab = ({ stages, checks }: Outline): boolean =>
  stages?.every((_, index) => checks.findLast(({ stage }) => stage === index + 1)?.partCounts) === true;

const isComplete = ({ problems, unfinished }: JudgeReport): boolean => problems.length + unfinished.length === 0;
export const hasPassed = (report: JudgeReport): boolean =>
  isComplete(report) && report.results.every(({ passed }) => passed);

/** A stage's verdict without its whole run, which is too large to go with every report of progress. */
function verdictOf(results: readonly CheckResult[]): CheckResult {
  const {
    run: _run,
    keep: _keep,
    replay: _replay,
    ...verdict
  } = results.findLast(({ passed }) => !passed) ?? results.at(-1)!;
  return verdict;
}

/** Turns the progress of successive judges into one percentage, which never falls. */
class LabProgress {
  private percent = 0;
  private early: CheckProgress["early"];

  constructor(
    private readonly totalParts: number,
    private readonly report: CheckProgressOptions["onProgress"],
  ) {}

  /** The progress callback for a judge that plays `parts` parts. `remainingParts` counts those and all later ones. */
  listenerFor(parts: number, remainingParts: number): (progress: CheckProgress) => void {
    const doneParts = this.totalParts - remainingParts;
    let shownCheck: string | undefined;
    return (progress) => {
      const reached = Math.floor((100 * (doneParts + progress.share * parts)) / this.totalParts);
      if (reached <= this.percent && progress.check === shownCheck && !progress.isShrinking) return;
      this.percent = Math.max(this.percent, reached);
      shownCheck = progress.check;
      this.report?.({ ...progress, share: this.percent / 100, ...(this.early && { early: this.early }) });
    };
  }

  /** Reports the verdict on the learner's stage, which every later report repeats. */
  announce(early: CheckResult, check: string, stage: number): void {
    this.early = early;
    this.report?.({ share: this.percent / 100, check, stage, early });
  }
}

type JudgeLabOptions = LabScheduleOptions & StageCheckOptions & CheckProgressOptions & Pick<ChecksRequest, "stepSeeds">;

/** The stages that one judge gives its verdict on. */
interface Turn {
  /** Stages that follow each other. */
  readonly stages: readonly number[];
  /** Whether `SharedParts` plays their parts in advance. */
  readonly isShared: boolean;
}

/** Decides which stages are judged next, and whether several cores share their runs. */
class StageQueue {
  readonly all: readonly number[];
  readonly first: number;
  /** The stages that are still to be judged, in the order of their turns. */
  waiting: readonly number[];

  constructor(
    private readonly outline: Outline,
    private readonly options: JudgeLabOptions,
  ) {
    this.all = (outline.stages ?? []).map((_, index) => index + 1);
    this.first = this.all.find((stage) => stage === options.firstStage) ?? 1;
    this.waiting = [this.first, ...this.all.filter((stage) => stage !== this.first)];
  }

  checkOf(stage: number): Outline["checks"][number] {
    return this.outline.checks.findLast((check) => check.stage === stage)!;
  }

  countParts(stages: readonly number[]): number {
    return stages.reduce((sum, stage) => sum + this.checkOf(stage).partCounts![this.options.isQuick ? 0 : 1], 0);
  }

  /** @param isSharing whether the judges of a `SharedParts` are still running */
  nextTurn(isSharing: boolean): Turn {
    const { cores = 1, signal } = this.options;
    const stage = this.waiting[0]!;
    if (isSharing) return { stages: [stage], isShared: true };
    if (cores > 1 && this.countParts(this.waiting) >= minSharedParts && signal?.aborted !== true)
      return { stages: [stage], isShared: !this.mayEndAtOnce(stage) };
    return { stages: consecutivePrefix(this.waiting), isShared: false };
  }

  /** Removes a turn's stages from `waiting`. A failure also removes all later stages, which no longer count. */
  finish({ stages }: Turn, passed: boolean): void {
    this.waiting = this.waiting.slice(stages.length).filter((stage) => passed || stage < stages[0]!);
  }

  /**
   * Whether the stage is likely to fail within its first runs, so that starting more judges would be wasted. In the
   * first pass: a stage with a failed step, or the `first` one if it is stage 1 or has a `kept` failure. Otherwise:
   * stage 1 of a repair, which has the run that the starting code fails.
   */
  private mayEndAtOnce(stage: number): boolean {
    const { isQuick, kept = {}, stepSeeds = {} } = this.options;
    if (!isQuick) return stage === 1 && this.outline.form === "repair";
    return (
      stage in stepSeeds || (stage === this.first && (stage === 1 || Object.hasOwn(kept, this.checkOf(stage).name)))
    );
  }
}

/** @param resultsOf reads a report's results, with the answer's lines */
export async function judgeLab(
  start: StartJudge,
  outline: Outline,
  options: JudgeLabOptions,
  resultsOf: (report: JudgeReport) => readonly CheckResult[],
): Promise<JudgeReport> {
  const { cores = 1, stepSeeds = {}, signal } = options;
  const queue = new StageQueue(outline, options);
  const progress = new LabProgress(queue.countParts(queue.all), options.onProgress);
  const reports = new Map<number, JudgeReport>();
  let shared: SharedParts | undefined;
  try {
    while (queue.waiting.length > 0) {
      const turn = queue.nextTurn(shared !== undefined);
      const stage = turn.stages[0]!;
      const check = queue.checkOf(stage).name;
      const partCount = queue.countParts(turn.stages);
      const onProgress = progress.listenerFor(partCount, queue.countParts(queue.waiting));

      if (turn.isShared) shared ??= new SharedParts(start, queue.waiting, cores, signal);
      const finished = (await shared?.of(stage, partCount, (share) => onProgress({ share, check, stage }))) ?? [];
      // A part is missing, usually because it failed. Stop sharing: the judge below plays on from that part.
      if (finished.length < partCount) {
        shared?.stop();
        shared = undefined;
      }

      const report = await start(
        { fromStage: stage, stage: turn.stages.at(-1), finished, stepSeeds },
        { onProgress, signal },
      );
      reports.set(stage, report);
      queue.finish(turn, hasPassed(report));
      if (stage === queue.first && stage > 1 && isComplete(report))
        progress.announce(verdictOf(resultsOf(report)), check, stage);
    }
  } finally {
    shared?.stop();
  }
  return joinReports(queue.all.flatMap((stage) => reports.get(stage) ?? []));
}

/** The leading stages that follow each other: [1, 2, 4, 5] gives [1, 2]. */
function consecutivePrefix(stages: readonly number[]): readonly number[] {
  const end = stages.findIndex((stage, index) => stage !== stages[0]! + index);
  return end === -1 ? stages : stages.slice(0, end);
}

/** Joins the reports on successive stages, up to the first that has not passed. */
function joinReports(reports: readonly JudgeReport[]): JudgeReport {
  const counted = reports.slice(0, reports.findIndex((report) => !hasPassed(report)) + 1 || reports.length);
  return { ...counted.at(-1)!, printed: counted[0]!.printed, results: counted.flatMap(({ results }) => results) };
}
