/**
 * The judge: the program that runs in the sandbox. It reads a task, checks one learner's answers, and reports each
 * result on file descriptor 3, authenticated with a secret nonce that the answer never sees.
 */
import { readFileSync, writeSync } from "node:fs";
import { performance } from "node:perf_hooks";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import type { Exercise } from "../../lib/course/grading/exercise";
import { judgeScript } from "../../lib/course/grading/processes/judge";
import type { AnswerToJudge, ChecksRequest, JudgeMessage } from "../../lib/course/grading/processes/messages";

/** The judge's input, read from stdin. */
export interface JudgeTask extends Omit<AnswerToJudge, "script">, Pick<ChecksRequest, "drawings"> {
  /** A secret that is new for each run. Every line of the report begins with it. */
  readonly nonce: string;
  /** One person's answers, or some of the course's known mistakes. */
  readonly answers: readonly CompiledAnswer[];
}

/** An answer, compiled into one script by `bundleAnswer`. */
export interface CompiledAnswer {
  /** The exercise's id. */
  readonly id: string;
  readonly script: string;
}

/** A line of the report. */
export type ReportLine = JudgeMessage & {
  readonly nonce: string;
  /** The answer's place in `JudgeTask.answers`. */
  readonly answerIndex: number;
  /** Milliseconds since the judge began to check this answer. */
  readonly after: number;
};

const reportFd = 3;

/** Runs the task from stdin, then exits. */
export function serve(exercises: readonly Exercise[]): void {
  // Garbage collection uses no helper threads, since other judges occupy the other cores.
  setFlagsFromString("--no-parallel-scavenge");
  // Ignore an answer's unhandled rejections: inspecting the value could run its code here.
  process.on("unhandledRejection", () => undefined);
  // `process.memoryUsage` fails without /proc, and explorations call it to watch their memory limit.
  Object.defineProperty(process, "memoryUsage", { value: memoryUsage });
  const { nonce, answers, ...settings } = JSON.parse(readFileSync(0, "utf8")) as JudgeTask;
  for (const [answerIndex, { id, script }] of answers.entries()) {
    const startMs = performance.now();
    judgeScript(
      exercises.find((exercise) => exercise.id === id)!,
      { ...settings, script },
      (message) => {
        const line: ReportLine = { nonce, answerIndex, after: Math.round(performance.now() - startMs), ...message };
        writeReport(`${JSON.stringify(line)}\n`);
      },
    );
  }
  process.exit(0);
}

function memoryUsage(): NodeJS.MemoryUsage {
  const { total_heap_size: heapTotal, used_heap_size: heapUsed, external_memory: external } = getHeapStatistics();
  return { rss: heapTotal + external, heapTotal, heapUsed, external, arrayBuffers: external };
}

function writeReport(text: string): void {
  const bytes = Buffer.from(text);
  for (let offset = 0; offset < bytes.length;) {
    try {
      offset += writeSync(reportFd, bytes, offset);
    } catch (error) {
      // EAGAIN: the pipe is full, so retry.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
  }
}
