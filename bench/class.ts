/** What grading a class costs: three exercises for each learner, killed once and resumed. Beside it, one process alone. */
import { execFileSync } from "node:child_process";
import { killedAndResumed } from "../test/grading/class/killed";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";

const learners = 200;

export async function run(): Promise<readonly BenchmarkRow[]> {
  const begin = performance.now();
  for (let time = 0; time < 20; time += 1) execFileSync(process.execPath, ["-e", "0"]);
  const startMs = (performance.now() - begin) / 20;
  const { milliseconds, megabytesMost } = await killedAndResumed(learners, learners / 4);
  return [
    row("a submission of three exercises", milliseconds / learners, "ms", startMs),
    row(`memory of the grader, ${learners} learners`, megabytesMost, "MB", process.memoryUsage().rss / 1024 / 1024),
  ];
}
