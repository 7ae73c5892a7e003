/** The processor time of a lab's checks, in this or another built copy of the course. */
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";

/** Checks each source in turn, and prints the seconds. The judge runs in this process, so that its time is counted. */
const measurement = `
  const { root, id, sources, isQuick } = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
  const built = (name) => require(root + "/lib/dist/" + name);
  const { grading } = built("index.js");
  // Every release has this path.
  const { graderParts, setGraderParts } = built("grade/parts.js");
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
      const { checks, passed } = await grading.checkFile({ root, id, source, isQuick, timeMsMax: 3_600_000 });
      if (!isQuick && !passed) throw new Error("the answer does not pass");
      if (isQuick && !checks.some(({ evidence }) => evidence?.storyboard)) throw new Error("the check shows no failing run");
      const { user, system } = process.cpuUsage(before);
      console.log(String((user + system) / 1e6));
      before = process.cpuUsage();
    }
  })();
`;

/** A quick check must fail, and a thorough one must pass. */
export function secondsOf(course: string, id: string, sources: readonly string[], isQuick = true): readonly number[] {
  const input = JSON.stringify({ root: resolve(course), id, sources, isQuick });
  return execFileSync(process.execPath, ["-e", measurement], { input, encoding: "utf8" })
    .trim()
    .split("\n")
    .map(Number);
}

export function baselineCourse(): string {
  const baseline = process.env["DISTLAB_BASELINE"];
  if (baseline === undefined) throw new Error("DISTLAB_BASELINE is not set; it must name a built copy of the course");
  return baseline;
}
