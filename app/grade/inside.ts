/**
 * The judge: the program that runs in the sandbox. It reads its task, judges one person's answers, and reports each result on a
 * channel of its own, signed with a word that the answer never sees.
 */
import { readFileSync, writeSync } from "node:fs";
import { performance } from "node:perf_hooks";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import type { Exercise } from "../../lib/grade/exercise";
import { judgeScript } from "../../lib/grade/processes/judge";
import type { Judgement, Told } from "../../lib/grade/processes/judge";

/** What a judge is told to do. */
export interface Task extends Omit<Judgement, "script"> {
  /** Made anew for each run; every line of the report begins with it. */
  readonly nonce: string;
  /** One person's answers. */
  readonly answers: readonly Answered[];
}

/** An answer, as `bundleAnswer` made it. */
export interface Answered {
  /** The exercise's id. */
  readonly id: string;
  readonly script: string;
}

/** A line of the report. */
export type ReportLine = Told & {
  readonly nonce: string;
  /** To which exercise the answer is. */
  readonly id: string;
  /** Milliseconds since its judging began. */
  readonly after: number;
};

const channel = 3;

/**
 * Most judges end within a second, so only what runs long is worth optimising: by default this takes a third of their
 * time. Others run meanwhile on the other processors, so a judge does not wait for threads of its own either.
 */
const engineFlags = ["--interrupt-budget=1000000", "--no-parallel-scavenge"];

/** Does what standard input says, then ends the process. */
export function serve(exercises: readonly Exercise[]): void {
  engineFlags.forEach((flag) => setFlagsFromString(flag));
  // A promise of an answer that nobody waits for must not be looked at: looking would run its code here.
  process.on("unhandledRejection", () => undefined);
  // A sandbox without /proc cannot say how large the process is; explorations ask, to say how near its limit they are.
  Object.defineProperty(process, "memoryUsage", { value: memoryUsage });
  const { nonce, answers, ...judgement } = JSON.parse(readFileSync(0, "utf8")) as Task;
  for (const { id, script } of answers) {
    const begin = performance.now();
    judgeScript(
      exercises.find((exercise) => exercise.id === id)!,
      { ...judgement, script },
      (told) => {
        const line: ReportLine = { nonce, id, after: Math.round(performance.now() - begin), ...told };
        write(`${JSON.stringify(line)}\n`);
      },
    );
  }
  process.exit(0);
}

function memoryUsage(): NodeJS.MemoryUsage {
  const { total_heap_size: heapTotal, used_heap_size: heapUsed, external_memory: external } = getHeapStatistics();
  return { rss: heapTotal + external, heapTotal, heapUsed, external, arrayBuffers: external };
}

function write(text: string): void {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length;) {
    try {
      at += writeSync(channel, bytes, at);
    } catch (error) {
      // A full pipe: whoever reads it is slower than this.
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
  }
}
