/** What a learner reads of their submission. */
import { predictionVerdict } from "../../../lib/grade/feedback/explain";
import type { CheckResult, ExerciseResult, SubmissionResult } from "../../../lib/grade/result";
import { checkText, pointsText } from "./formats";
import { xml } from "../../course/xml";
import { totalOf } from "../roster/class";
import { fenced, page, plain } from "./frame";

/** As the roster writes it, where there is one. */
const calledIn = ({ name = "", learner }: SubmissionResult): string => name || learner;

/** A learner's page as Markdown. What an answer says is set as code, so that it formats nothing. */
export function feedbackMarkdown(result: SubmissionResult): string {
  const { sandbox, problems, remarks = [], exercises } = result;
  const lines = [
    `# ${plain(calledIn(result))}: ${pointsText(result)} points`,
    "",
    `Judged in the sandbox “${sandbox}”.`,
  ];
  for (const line of teachersWords(result)) lines.push("", plain(line));
  for (const problem of problems) lines.push("", `**${plain(problem)}**`);
  for (const remark of remarks) lines.push("", plain(remark));
  for (const exercise of exercises) lines.push("", ...exerciseMarkdown(exercise));
  return `${lines.join("\n")}\n`;
}

function exerciseMarkdown(exercise: ExerciseResult): string[] {
  const { id, title, problems, checks, printed, difference, missing } = exercise;
  const lines = [`## ${plain(title)} (${id}): ${pointsText(exercise)}`];
  for (const problem of problems) lines.push("", `**${plain(problem)}**`);
  if (missing) return lines;
  for (const check of eachCaseOnce(checks)) {
    lines.push("", `### ${checkHeading(check, plain)}`);
    if (isToldAbove(check, problems)) continue;
    const text = check.run?.diagram ? `${checkText(check)}\n\n${check.run.diagram}` : checkText(check);
    if (!check.passed) lines.push("", ...fenced(text));
    if (!check.passed && check.replay !== undefined) lines.push("", seeAgain, "", ...fenced(check.replay, "ts"));
  }
  if (printed.length > 0) lines.push("", "The answer printed:", "", ...fenced(printed.join("\n")));
  if (difference !== undefined) lines.push("", `${leadOf(exercise)} ${difference}`);
  return lines;
}

/** It may be the learner's own way, too: this claims no difference. */
const leadOf = (exercise: ExerciseResult): string => predictionVerdict(exercise) ?? "How the course's solution works:";

/** A check that was not reached has nothing to say but what the exercise's problem says. */
function isToldAbove({ passed, message, run }: CheckResult, problems: readonly string[]): boolean {
  return !passed && run === undefined && problems.includes(message);
}

/** Several checks may fail at the same step, such as a move that is not possible. */
function eachCaseOnce(checks: readonly CheckResult[]): readonly CheckResult[] {
  return checks.map((check) => {
    const { calls, ...rest } = check;
    const first = checks.find((other) => calls !== undefined && other.calls?.join("\n") === calls.join("\n"));
    return first === undefined || first === check
      ? check
      : { ...rest, note: `The case is the same as for “${first.name}”.` };
  });
}

function checkHeading(
  { name, passed, points, maxPoints, unjudged }: CheckResult,
  escape: (text: string) => string,
): string {
  return unjudged
    ? `– ${escape(name)}: not judged`
    : `${passed ? "✓" : "✗"} ${escape(name)}: ${points} of ${maxPoints}`;
}

const seeAgain = "To replay it in a notebook cell:";

/** What is not the grader's. */
function teachersWords({ late, byHand, score, maxScore }: SubmissionResult): readonly string[] {
  const { points, comment } = byHand ?? { points: 0, comment: "" };
  const total = `Total with ${points} ${Math.abs(points) === 1 ? "point" : "points"} from your teacher: ${totalOf({ score, ...(byHand && { byHand }) })} of ${maxScore}.`;
  return [
    ...(late === undefined ? [] : [late === "yes" ? "Handed in late." : `Handed in ${late} after the deadline.`]),
    ...(points === 0 ? [] : [total]),
    ...(comment === "" ? [] : [`Your teacher writes: ${comment}`]),
  ];
}

/** A learner's page as HTML: no scripts, nothing from elsewhere. */
export function feedbackHtml(result: SubmissionResult): string {
  const { sandbox, problems, remarks = [], exercises } = result;
  const title = `${calledIn(result)}: ${pointsText(result)} points`;
  const told = [
    ...teachersWords(result).map((line) => `<p>${xml(line)}</p>\n`),
    ...problems.map((problem) => `<p><strong>${xml(problem)}</strong></p>\n`),
    ...remarks.map((remark) => `<p>${xml(remark)}</p>\n`),
  ].join("");
  const body = exercises.map(exerciseHtml).join("");
  return page(title, `<h1>${xml(title)}</h1>\n<p>Judged in the sandbox “${xml(sandbox)}”.</p>\n${told}${body}`);
}

function exerciseHtml(exercise: ExerciseResult): string {
  const { id, title, problems, checks, printed, difference, missing } = exercise;
  const told = problems.map((problem) => `<p><strong>${xml(problem)}</strong></p>\n`).join("");
  const output = printed.length === 0 ? "" : `<p>The answer printed:</p><pre>${xml(printed.join("\n"))}</pre>\n`;
  const reference = difference === undefined ? "" : `<p>${xml(leadOf(exercise))} ${xml(difference)}</p>\n`;
  const head = `<h2>${xml(title)} (${xml(id)}): ${pointsText(exercise)}</h2>\n`;
  if (missing) return head + told;
  return (
    head +
    told +
    eachCaseOnce(checks)
      .map((check) => checkHtml(check, problems))
      .join("") +
    output +
    reference
  );
}

function checkHtml(check: CheckResult, problems: readonly string[]): string {
  const head = `<h3>${checkHeading(check, xml)}</h3>\n`;
  if (check.passed || isToldAbove(check, problems)) return head;
  // A drawing comes out of the sandbox as text does: shown as an image, it can run nothing.
  const drawing = check.run?.bundle?.["image/svg+xml"];
  const image =
    typeof drawing === "string"
      ? `<img alt="${xml(check.run?.sentence ?? "")}" src="data:image/svg+xml;base64,${Buffer.from(drawing).toString("base64")}" style="max-width:100%">\n`
      : "";
  const replay = check.replay === undefined ? "" : `<p>${seeAgain}</p><pre>${xml(check.replay)}</pre>\n`;
  const diagram = image === "" && check.run?.diagram ? `<pre class="diagram">${xml(check.run.diagram)}</pre>\n` : "";
  return `${head}<pre>${xml(checkText(check))}</pre>\n${image}${diagram}${replay}`;
}
