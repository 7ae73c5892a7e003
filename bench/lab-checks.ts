/**
 * `DISTLAB_BASELINE=<a built copy of the course> npm run bench -- lab-checks`: the processor time of the labs' longest
 * waits. These are a failing quick check of the moving shards, and the thorough check of a right store.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { baselineCourse, secondsOf } from "./labs/check-seconds";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";

/** This runs from app/dist/bench/. */
const root = fileURLToPath(new URL("../../..", import.meta.url));
const [store, shards] = ["24-build-a-store/store", "27-shards-that-move/shards"];
const solutionOf = (id: string): string => readFileSync(join(root, `solutions/${id}.ts`), "utf8");

function compared(name: string, id: string, source: string, isQuick: boolean): BenchmarkRow {
  const [baseline, own] = [baselineCourse(), root].map((course) => secondsOf(course, id, [source], isQuick)[0]!);
  return row(name, own!, "s", baseline!);
}

export function run(): BenchmarkRow[] {
  const forgetful = solutionOf(shards).replace("stringify(contents)", "stringify({ ...contents, applied: {} })");
  return [
    compared("a quick check of shards that leave their sequence numbers behind", shards, forgetful, true),
    compared("the thorough check of the store", store, solutionOf(store), false),
  ];
}
