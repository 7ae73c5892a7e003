/**
 * `DISTLAB_BASELINE=<a built copy of the course> npm run bench -- ladder`: the processor time of a quick check that
 * fails in each of the store's first four stages. A first check is what a terminal waits for; a second one, with
 * everything loaded, is what the workbench waits for.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { programAfter, stepSourcePath } from "../app/course/lab-step-code";
import { baselineCourse, secondsOf } from "./labs/check-seconds";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";

/** This runs from app/dist/bench/. */
const root = fileURLToPath(new URL("../../..", import.meta.url));
const id = "24-build-a-store/store";

export function run(): BenchmarkRow[] {
  const baseline = baselineCourse();
  const source = readFileSync(join(root, stepSourcePath(id)), "utf8");
  return [1, 5, 11, 15].flatMap((step) => {
    const sources = [programAfter(source, step - 1), programAfter(source, step)];
    const own = secondsOf(root, id, sources);
    const other = secondsOf(baseline, id, sources);
    return [
      row(`a first check, failing step ${step}`, own[0]!, "s", other[0]!),
      row(`a second check, failing step ${step + 1}`, own[1]!, "s", other[1]!),
    ];
  });
}
