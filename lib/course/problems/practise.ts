/**
 * `practise` puts a round of generated problems into a notebook. The page and JupyterLab show boxes to tick; elsewhere
 * the reader writes the answers into the cell. It never blocks, so a chapter can also run unattended.
 */
import { textual } from "../../draw/drawing";
import type { Drawing } from "../../draw/drawing";
import { escaped } from "../../draw/element";
import type { Figure } from "../../draw/figure/types";
import { show } from "../../draw/show";
import { OptionError } from "../../base/options/errors";
import { option, readOptions } from "../../base/options/table";
import type { OptionsOf } from "../../base/options/table";
import * as is from "./validators";
import { incidentDrawing } from "./incidents/cell";
import { complaintOf } from "./incidents/incident-kinds";
import { imageHtml } from "./incidents/evidence";
import { noneOfThese } from "./none-of-these";
import { originalRoundOf } from "./migrations/original-rounds";
import { answerText, kindOf, mark, roundOf } from "./problem";
import type { Problem } from "./problem";

type Answers = readonly (readonly (string | number)[])[];

const practiseOptions = {
  /** Your answers so far, as a list of choices for each problem: `[["A", "D"], ["B"]]`. */
  answers: option.any<Answers>().or([]),
  /** Like `answers`, for the problems of `originalRoundOf`. */
  mine: option.any<Answers>().or([]),
  /** Each round has other problems. Default 1. */
  round: option.any<number>().or(1),
  /** For incidents: your actions so far, as a list for each case, by their numbers or their words: `[[2, 3], [1]]`. */
  actions: option.any<Answers>().or([]),
  /** For incidents: the number of one case to show instead of a round. Its diagnosis is not saved. */
  case: option.any<number>().optional(),
};

/** For a notebook that shows no boxes to tick. */
export interface PractiseOptions extends OptionsOf<typeof practiseOptions> {}

/** A paragraph, a figure, or a passage that has its own HTML. */
type Part = string | Figure | { readonly html: string; toString(): string };

/**
 * Shows a round of problems of one kind.
 * @param id the kind, such as `15-raft-log/next-leader`
 * @throws OptionError if there is no such kind, or an answer is not among its problem's choices
 */
export function practise(id: string, options: PractiseOptions = {}): void {
  show(roundDrawing(id, options));
}

/** The marking of each answer so far, and then the next problem. */
export function roundDrawing(id: string, options: PractiseOptions): Drawing {
  const anything = (value: unknown): unknown => value;
  const { round, ...written } = readOptions(practiseOptions, options);
  const name = options.mine === undefined ? "answers" : "mine";
  if (name === "mine" && options.answers !== undefined)
    throw new OptionError("mine", options.mine, "left out if answers is given");
  is.whole(1, 1_000_000)(round, "round");
  // The page shows its card with boxes to tick only if no option is given. Otherwise it shows this output, so that a
  // reader who answers in the code sees the marking.
  const card = Object.values(options).every((value) => value === undefined);
  const complaint = complaintOf(id);
  if (complaint)
    return incidentDrawing(
      complaint,
      { round, case: written.case, answers: written[name], actions: written.actions },
      card,
    );
  const kind = kindOf(id);
  for (const only of ["actions", "case"] as const)
    if (options[only] !== undefined)
      throw new OptionError(only, options[only], `left out, since ${id} is not an incident`);
  const original = name === "mine" ? originalRoundOf(kind, round) : undefined;
  const problems = original ?? roundOf(kind, round);
  is.listOf(is.listOf(anything, 0, 100), 0, problems.length)(written[name], name);
  const answers = written[name].map((answer, index) => {
    if (answer.length === 0 && kind.none) return [noneOfThese];
    const checkChoices = is.listOf(is.oneOf(...kind.choices(problems[index]!.given)), 0, 100);
    return checkChoices(answer.map(String), `${name}[${index}]`) as readonly string[];
  });
  const next = problems[answers.length];
  const rightCount = answers.filter((answer, index) => mark(problems[index]!, answer).isRight).length;
  const parts = [
    ...answers.flatMap((answer, index) => markingOf(problems[index]!, answer, index + 1, index === answers.length - 1)),
    ...(next === undefined
      ? [`You solved ${rightCount} of ${problems.length}. For new problems, pass { round: ${round + 1} }.`]
      : questionOf(next, `Work it out, ${answers.length + 1} of ${problems.length}.`, answers.length === 0, name)),
    ...(original
      ? ["With mine, these are the problems of an earlier release. For the current ones, use answers instead."]
      : []),
  ];
  const { title, setting } = kind.ask(problems[0]!.given);
  // The course's kernel saves these answers, which it reads from the output's `distlab.answers` entry.
  const marked = answers.map((answer, index) => {
    const problem = problems[index]!;
    const place = (round - 1) * problems.length + index;
    return { id, given: problem.given, answer, isRight: mark(problem, answer).isRight, place };
  });
  return textual(
    () => ({
      ...(card && { "application/vnd.distlab.problem+json": { id, title, setting } }),
      ...(marked.length > 0 && { "application/vnd.distlab.answers+json": marked }),
      "text/html": parts.map(htmlOf).join(""),
    }),
    () => parts.join("\n"),
  );
}

function questionOf(problem: Problem, heading: string, isFirst: boolean, name: string): readonly Part[] {
  const { given } = problem;
  const kind = kindOf(problem.kind);
  const { title, setting, pick, figure } = kind.ask(given);
  const choices = kind.choices(given).map((choice) => JSON.stringify(choice));
  const how = isFirst
    ? `If no boxes to tick appear when you run this cell, add your choices to the call, as in { ${name}: [[${choices[0]}]] }.`
    : `Add them to ${name}, as one more list.`;
  const question = [`${heading} ${title} ${setting}`, figure];
  const task = `Choose ${pick}, from ${choices.join(", ")}.`;
  if (!isFirst) return [...question, `${task} ${how}`];
  // A page that runs no code cannot mark this problem, so the HTML has the answer in a fold. Plain text has no folds.
  const answer = foldHtml("Show the answer", htmlOf(mark(problem, []).claim));
  const html = htmlOf(task) + foldHtml("Check your choices", htmlOf(how) + answer);
  return [...question, { html, toString: () => `${task} ${how}` }];
}

const foldHtml = (title: string, html: string): string => `<details><summary>${title}</summary>${html}</details>`;

function markingOf(problem: Problem, answer: readonly string[], position: number, isLatest: boolean): readonly Part[] {
  const { isRight, claim, hint, errors } = mark(problem, answer);
  const said = `${position}. ${isRight ? "Right." : `Not quite: you said ${answerText(answer) || "none"}.`} ${claim}`;
  if (isRight || !isLatest) return [said];
  const explanations = errors.map((choice) => kindOf(problem.kind).explain(problem.given, choice));
  const [first, ...others] = new Set(explanations.map(({ why }) => why));
  return [hint === undefined ? said : `${said} ${hint}`, first!, explanations[0]!.figure, ...others];
}

/** A figure is an image, because Jupyter removes inline SVG from a notebook that is not trusted. */
function htmlOf(part: Part): string {
  if (typeof part === "string") return `<p>${escaped(part)}</p>`;
  if ("html" in part) return part.html;
  return imageHtml(part.toSvg(), part.toString());
}
