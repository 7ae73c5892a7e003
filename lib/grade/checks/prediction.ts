/** Exercises in which something is to be predicted: the points are for predicting, never for being right. */
import { isSameChoice } from "../../draw/units";
import type { Answer } from "../realm/answer";
import { counted } from "../../text/plural";
import { example, expectTrue } from "./kinds";
import { exercise } from "../exercise";
import type { Check, Exercise } from "../exercise";

/** Options of `prediction`. */
export interface PredictionOptions {
  /** Default: derived from the file's path, `NN-slug/name`. */
  readonly id?: string;
  /** Default: the first line of the stub. */
  readonly title?: string;
  /** The possible answers, two or more. */
  readonly choices: readonly string[];
  /** The choice that is right. With it, learners are told whether theirs was; it never changes the points. */
  readonly right?: string;
  readonly hints: readonly string[];
  /** What really happens, and why: shown after the learner has predicted. */
  readonly outcome: string;
}

/** An exercise of three points: one each for a choice, a confidence and a reason. */
export function prediction({ choices, right, outcome, ...about }: PredictionOptions): Exercise {
  if (choices.length < 2) throw new RangeError(`choices has ${choices.length}; it must have two or more`);
  if (right !== undefined && !choices.includes(right))
    throw new RangeError(`right is ${JSON.stringify(right)}; it must be one of: ${listed(choices)}`);
  return exercise({
    ...about,
    kind: "predict",
    exports: ["prediction", "confidence", "because"],
    difference: outcome,
    choices,
    ...(right === undefined ? {} : { right }),
    checks: [
      chosenOf(choices),
      example({ name: "a confidence is given", points: 1, run: (answer) => confident(answer, choices.length) }),
      example({
        name: "a reason is given",
        points: 1,
        run(answer) {
          const words = wordsOf(text(answer, "because"));
          expectTrue(words >= wordsLeast, `because has ${counted(words, "word")}; it must have ${wordsLeast} or more`);
        },
      }),
    ],
  });
}

const listed = (choices: readonly string[]): string => choices.map((choice) => JSON.stringify(choice)).join(", ");

/** The first check. Its `happened` is the choice, from which the result derives whether it was the right one. */
function chosenOf(choices: readonly string[]): Check {
  return {
    name: "one of the answers is chosen",
    kind: "example",
    points: 1,
    run(answer) {
      const happened = choices.find((choice) => isSameChoice(text(answer, "prediction"), choice));
      if (happened !== undefined) return { passed: true, message: "as expected", happened };
      const message = `prediction is ${shown(answer, "prediction")}; it must be one of: ${listed(choices)}`;
      return { passed: false, message };
    },
  };
}

const wordsLeast = 4;

function confident(answer: Answer, choices: number): void {
  const least = Math.floor(100 / choices);
  const sure = answer.value("confidence");
  const allowed = typeof sure === "number" && sure >= least && sure <= 100;
  expectTrue(
    allowed,
    `say how sure you are: confidence is ${shown(answer, "confidence")}; it must be from ${least} (guessing among ${choices}) to 100 (per cent)`,
  );
}

function text(answer: Answer, name: string): string {
  const value = answer.value(name);
  return typeof value === "string" ? value : "";
}

const shown = (answer: Answer, name: string): string => JSON.stringify(answer.value(name));

/** Letters of languages that put no spaces between words, or few. Two of them count as a word. */
const unspaced =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}\p{scx=Thai}\p{scx=Lao}\p{scx=Khmer}\p{scx=Myanmar}\p{scx=Tibetan}]/gu;

/** Counts words. Numbers count too, but only in a text that has letters. */
function wordsOf(sentence: string): number {
  const letters = (sentence.match(unspaced) ?? []).filter((sign) => /\p{L}/u.test(sign)).length;
  const words = sentence
    .replaceAll(unspaced, " ")
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word));
  return /\p{L}/u.test(sentence) ? words.length + Math.ceil(letters / 2) : 0;
}
