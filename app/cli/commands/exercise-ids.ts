/** Helpers of the exercise commands: resolving ids, seed offsets, colours and `--stage`. */
import { createHash } from "node:crypto";
import { InvalidArgumentError, Option } from "commander";
import { grading } from "distlab";
import { answerOrStub } from "../../work/disk/answers";
import { readIfPresent, unixLines } from "../../work/disk/files";
import { inReadingOrder } from "../../course/reading-order";
import { placesOf } from "../context";
import type { Context } from "../context";
import { UsageError } from "../errors";
import { nearest } from "../suggest";
import type { Writer } from "../terminal";

/** Resolves typed ids, names or chapters to exercise ids. With none typed: the started exercises, or `all`. */
export async function idsFrom(context: Context, typed: readonly string[], all: boolean): Promise<readonly string[]> {
  const known = inReadingOrder(grading.exerciseIds(context.root));
  if (typed.length > 0) return [...new Set(typed.flatMap((word) => meant(word, known)))];
  if (all) return known;
  const begun = await Promise.all(known.map((id) => isBegun(context, id)));
  return known.filter((_, index) => begun[index]);
}

/** Whether a word matches a chapter's name or number. The leading zero is optional. */
export function isChapterMeant(word: string, chapter: string): boolean {
  const number = /^\d+$/.test(word) ? word.padStart(2, "0") : word;
  return chapter === word || chapter.startsWith(`${number}-`);
}

function meant(word: string, known: readonly string[]): readonly string[] {
  const found = known.filter((id) => {
    const [chapter = "", name = ""] = id.split("/");
    return id === word || name === word || isChapterMeant(word, chapter);
  });
  if (found.length > 0) return found;
  const near =
    nearest(word, known) ??
    nearest(
      word,
      known.map((id) => id.split("/")[1] ?? ""),
    );
  const hint = near === undefined ? "distlab list shows them" : `did you mean ${near}?`;
  throw new UsageError(`there is no exercise or chapter with exercises "${word}"; ${hint}`);
}

/** Resolves a word to exactly one exercise id, or throws. */
export async function oneId(context: Context, typed: string): Promise<string> {
  const ids = await idsFrom(context, [typed], false);
  if (ids.length === 1) return ids[0]!;
  throw new UsageError(`"${typed}" means ${ids.join(", ")}: which of them?`);
}

/** Whether the learner's file differs from the stub that it began as. */
export async function isBegun(context: Context, id: string): Promise<boolean> {
  const { stub } = grading.exerciseFiles(context.root, id);
  const answer = answerOrStub(placesOf(context), id);
  const [mine, theirs] = await Promise.all([answer, stub].map((path) => readIfPresent(path)));
  return mine !== null && mine !== undefined && !(theirs && unixLines(mine).equals(unixLines(theirs)));
}

/** Hashes the text of `--seed-from` to an offset for all seeds. */
export function seedOffset(text: string | undefined): number {
  if (text === undefined) return 0;
  return createHash("sha256").update(text).digest().readUInt32BE(0) % 1_000_000_000;
}

/** A terminal's colours for a result. */
export function emphasis(out: Writer): grading.Emphasis {
  return {
    good: (text) => out.style("green", text),
    bad: (text) => out.style("red", text),
    quiet: (text) => out.style("dim", text),
    strong: (text) => out.style("bold", text),
  };
}

/** The option `--stage`, of all commands that check or grade. */
export function stageOption(): Option {
  return new Option("--stage <number>", "of an exercise with stages, count only those up to this one").argParser(
    (typed) => {
      if (/^[1-9]\d?$/.test(typed)) return Number(typed);
      throw new InvalidArgumentError("Allowed is the number of a stage, from 1.");
    },
  );
}
