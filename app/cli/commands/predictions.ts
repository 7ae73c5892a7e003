/** `distlab predictions`: lists the learner's predictions, the correct answers, and the calibration. */
import type { Command } from "commander";
import { calibrationInWords, calibrationOf } from "../../course/calibration";
import { CourseReader } from "../../course/map";
import { settledPredictions } from "../../course/questions";
import { DiskStore } from "../../work/disk/disk-store";
import { Records } from "../../work/records";
import type { SettledPrediction } from "../../course/contract";
import { placesOf } from "../context";
import type { Context } from "../context";
import { columns } from "../terminal";

export function define(command: Command, context: Context): void {
  command.action(() => predictions(context));
}

const percent = (share: number): string => `${Math.round(share * 100)}%`;

async function predictions(context: Context): Promise<void> {
  const { out } = context;
  const chapters = await new CourseReader(placesOf(context)).chapters();
  const answers = settledPredictions(chapters, await new Records(new DiskStore(placesOf(context))).predictions());
  for (const { id, title } of chapters) {
    const here = answers.filter(({ chapter }) => chapter === id);
    if (here.length === 0) continue;
    out.line(out.style("bold", title));
    for (const answer of here) out.line(described(answer, context));
    out.line("");
  }
  const calibration = calibrationOf(answers);
  out.line(calibrationInWords(calibration));
  const rows = calibration.levels.map(({ sure, right, answers: all }) => [
    `  ${percent(sure)} sure`,
    `${right} of ${all} right`,
  ]);
  for (const line of columns(rows)) out.line(line);
}

function described({ question, answer, confidence, right, why, isRight }: SettledPrediction, { out }: Context): string {
  const mark = isRight ? out.style("green", "✓") : out.style("red", "✗");
  const said = `You said: ${answer}${confidence === null ? "" : `, ${percent(confidence)} sure`}.`;
  return `${mark} ${question}\n  ${said}${isRight ? "" : ` The answer is: ${right}.`}\n  ${out.style("dim", why)}`;
}
