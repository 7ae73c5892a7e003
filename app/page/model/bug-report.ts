/** The text of a problem report, which a reader sends to the course's host. */
import { stripAnsi } from "../../notebook/ansi";
import { textOf } from "../../notebook/display";
import type { Output } from "../../notebook/notebook";

export interface ProblemReport {
  /** The reader's description of the problem. */
  readonly description: string;
  /** "Chapter", "Version" and the like, each with its value. */
  readonly facts: { readonly [name: string]: string };
  /** The code and its output, by title. Empty blocks are left out. */
  readonly blocks: { readonly [title: string]: string };
}

/** Longer output is truncated; its beginning is enough to identify it. */
const maxResultLength = 2000;

export function resultText(outputs: readonly Output[]): string {
  const texts = outputs.map((output) => {
    if (output.kind === "error") return `${output.name}: ${output.message}`;
    return output.kind === "stream" ? output.text : (textOf(output.data) ?? "");
  });
  const text = stripAnsi(texts.join("\n")).trim();
  return text.length > maxResultLength ? `${text.slice(0, maxResultLength)} …` : text;
}

/** Wraps text in a Markdown code fence longer than any run of backticks in it. */
function wrapInFence(text: string): string {
  const fence = "`".repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}\n${text.trimEnd()}\n${fence}`;
}

export function formatProblemReport({ description, facts, blocks }: ProblemReport): string {
  const factLines = Object.entries(facts).map(([name, value]) => `${name}: ${value}`);
  const blockTexts = Object.entries(blocks).flatMap(([title, text]) =>
    text === "" ? [] : [`${title}:\n${wrapInFence(text)}`],
  );
  return [description.trim(), factLines.join("\n"), ...blockTexts].filter((part) => part !== "").join("\n\n");
}
