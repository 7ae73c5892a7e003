/**
 * `DISTLAB_BASELINE=<a built copy of the course> npm run bench -- ladder`: the processor time of a quick check that
 * fails in each of the store's first four stages. A first check is what a terminal waits for; a second one, with
 * everything loaded, is what the workbench waits for.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { programAfter, stepSourcePath } from "../app/course/step-code";
import { row } from "./rows";
import type { BenchmarkRow } from "./rows";

/** This runs from app/dist/bench/. */
const root = fileURLToPath(new URL("../../..", import.meta.url));
const id = "24-build-a-store/store";

/** Checks each source in turn, and prints the seconds. The judge runs in this process, so that its time is counted. */
const measurement = `
  const { root, id, sources } = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
  const built = (name) => require(root + "/lib/dist/" + name);
  const { grading } = built("index.js");
  const { graderParts, setGraderParts } = built("grade/platform.js");
  const { emptyJudgeReport, recordJudgeMessage } = built("grade/processes/messages.js");
  const { judgeScript } = built("grade/processes/judge.js");
  const exercise = grading.loadExercise(root, id);
  async function judge({ judgement }) {
    const report = emptyJudgeReport();
    judgeScript(exercise, judgement, (message) => message.kind === "done" || recordJudgeMessage(report, message));
    return report;
  }
  setGraderParts({ ...graderParts(), prepare: undefined, judge });
  (async () => {
    let before;
    for (const source of sources) {
      const { checks } = await grading.checkFile({ root, id, source, isQuick: true });
      if (!checks.some(({ evidence }) => evidence?.storyboard)) throw new Error("the check shows no failing run");
      const { user, system } = process.cpuUsage(before);
      console.log(String((user + system) / 1e6));
      before = process.cpuUsage();
    }
  })();
`;

function secondsOf(course: string, sources: readonly string[]): readonly number[] {
  const input = JSON.stringify({ root: resolve(course), id, sources });
  return execFileSync(process.execPath, ["-e", measurement], { input, encoding: "utf8" })
    .trim()
    .split("\n")
    .map(Number);
}

export function run(): BenchmarkRow[] {
  const baseline = process.env["DISTLAB_BASELINE"];
  if (baseline === undefined) throw new Error("DISTLAB_BASELINE is not set; it must name a built copy of the course");
  const source = readFileSync(join(root, stepSourcePath(id)), "utf8");
  return [1, 5, 11, 15].flatMap((step) => {
    const sources = [programAfter(source, step - 1), programAfter(source, step)];
    const own = secondsOf(root, sources);
    const other = secondsOf(baseline, sources);
    return [
      row(`a first check, failing step ${step}`, own[0]!, "s", other[0]!),
      row(`a second check, failing step ${step + 1}`, own[1]!, "s", other[1]!),
    ];
  });
}
