// Builds the course's search index: chapters, sections, exercises, the terms that a text introduces in bold, the
// library's functions where they are first called, every paragraph, and the questions of short answers.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { answeredBy } from "../notebook/summary";
import { exerciseOf } from "../notebook/exercise";
import { isObject } from "../notebook/json";
import type { Notebook } from "../notebook/notebook";
import { outline, plainText } from "../notebook/outline";
import type { Findable } from "./contract";

/** A search entry without its chapter. */
export type Place = Omit<Findable, "chapter">;

/** A term in bold is a few words: not a number, a sentence, or a letter of a formula. */
const isTerm = (text: string): boolean =>
  /^\p{L}[\p{L}\p{N}' ’()+-]*$/u.test(text) && text.length > 2 && text.split(" ").length <= 4;

/** The paragraphs, items and rows of a text, as Markdown without headings and blocks of code. */
const paragraphsOf = (source: string): readonly string[] =>
  source
    .replaceAll(/^```[^]*?^```|^#+ .*$|^\|[-|: ]+$|^\d+ minutes · .*$/gm, "")
    .split(/\n\s*\n|\n(?=\||[-*] |\d+\. )/)
    .map((part) =>
      part
        .trim()
        .replaceAll(/^(?:[-*|>]|\d+\.) | \|$/g, "")
        .replaceAll(" | ", " · ")
        .replaceAll(/\s+/g, " "),
    )
    .filter((part) => plainText(part) !== "");

/** A sentence of fewer words only names its term. */
const shortestDefinition = 12;

/**
 * The sentence with a term in it. One that only names the term comes with the one that explains it: the one before
 * ("This is redundancy.") or the one after ("The solution is a lease.").
 */
function definitionOf(bold: string, paragraph: string): string {
  const sentences = paragraph.split(/(?<=[.?!]\**) (?=[\p{Lu}*(])/u);
  const at = sentences.findIndex((sentence) => sentence.includes(bold));
  const pointsBack = /^(?:This|That|These|Such|It|They)\b/.test(sentences[at] ?? "");
  const pointsOn = !pointsBack && (sentences[at] ?? "").split(" ").length < shortestDefinition;
  return plainText(sentences.slice(Math.max(0, pointsBack ? at - 1 : at), at + (pointsOn ? 2 : 1)).join(" "));
}

function termsIn({ cells }: Notebook): Place[] {
  return cells.flatMap(({ id: cell, kind, source }) =>
    (kind === "markdown" ? paragraphsOf(source) : []).flatMap((paragraph) =>
      [...paragraph.matchAll(/\*\*(.+?)\*\*/g)].flatMap(([bold, words = ""]): Place[] => {
        const name = plainText(words);
        return isTerm(name) ? [{ kind: "term", name, detail: definitionOf(bold, paragraph), cell, text: name }] : [];
      }),
    ),
  );
}

/** A question whose answer is folded away below it. The two are found as one, and lead to the answer. */
const isQuestion = (paragraph: string): boolean => /\?[^<]*<\/summary>$/.test(paragraph);

function textsIn(notebook: Notebook): Place[] {
  const headings = new Map(outline(notebook).map(({ cellId, text }) => [cellId, text]));
  let name = "";
  return notebook.cells.flatMap(({ id: cell, kind, source }) => {
    name = headings.get(cell) ?? name;
    const paragraphs = kind === "markdown" ? paragraphsOf(source) : [];
    return paragraphs.flatMap((paragraph, at): Place[] => {
      if (isQuestion(paragraph) && at + 1 < paragraphs.length) return [];
      const [before = "", text] = [paragraphs[at - 1], plainText(paragraph)];
      if (!isQuestion(before)) return [{ kind: "text", name, detail: text, cell }];
      const question = plainText(before);
      const listed = name === "Questions to test yourself" ? { question } : {};
      return [{ kind: "text", name, detail: `${question} ${text}`, cell, text, ...listed }];
    });
  });
}

/** Search entries for a short answer: its title, and the other questions that it answers. */
function askedIn({ metadata: { distlab: about } }: Notebook): Place[] {
  if (!isObject(about) || !Array.isArray(about["asked"])) return [];
  const [detail, subject] = [String(about["description"] ?? ""), String(about["subject"] ?? "")];
  const questions = [about["title"], ...about["asked"]].map(String);
  return questions.map((name) => ({ kind: "question", name, detail, cell: null, question: name, subject }));
}

/** The question that a chapter's section answers. The notebook's metadata lists these by heading. */
function askedOf({ metadata: { distlab: about } }: Notebook, heading: string): Pick<Place, "detail" | "question"> {
  const asked = isObject(about) ? about["asked"] : undefined;
  const question = isObject(asked) ? asked[heading] : undefined;
  return typeof question === "string" ? { detail: question, question } : { detail: "" };
}

function callsIn({ cells }: Notebook): Place[] {
  const code = cells.filter((cell) => cell.kind === "code" && answeredBy(cell).length === 0);
  const imports = code.flatMap(({ source }) => [...source.matchAll(/\bimport\s*\{([^}]*)\}\s*from\s*"distlab"/g)]);
  const names = imports.flatMap((match) => match[1]!.split(",").map((name) => name.trim()));
  return names.flatMap((name) => {
    if (!/^[a-z]\w+$/.test(name)) return [];
    const cell = code.find(({ source }) => new RegExp(`(?<![\\w.])${name}[(.]`).test(source))?.id;
    return cell === undefined ? [] : [{ kind: "function" as const, name, detail: "", cell }];
  });
}

/** Questions, sections, exercises, terms, calls and paragraphs, each in their order. */
export function placesIn(notebook: Notebook): Place[] {
  // A heading with points is an exercise's, which has an entry of its own.
  const sections = outline(notebook).filter(({ level, text }) => level > 1 && !/ · \d+ points?$/.test(text));
  const exercises = notebook.cells.flatMap((cell) => {
    const id = exerciseOf(cell);
    return id === null ? [] : [{ kind: "exercise" as const, name: id, detail: "", cell: cell.id }];
  });
  return [
    ...askedIn(notebook),
    ...sections.map(({ text, slug, cellId }) => ({
      kind: "section" as const,
      name: text,
      ...askedOf(notebook, text),
      cell: cellId,
      section: slug,
    })),
    ...exercises,
    ...termsIn(notebook),
    ...callsIn(notebook),
    ...textsIn(notebook),
  ];
}

/** The first sentence of each library function's doc comment. */
async function summaries(library: string): Promise<ReadonlyMap<string, string>> {
  const files = await readdir(library, { recursive: true }).catch(() => []);
  const texts = await Promise.all(
    files
      .filter((name) => name.endsWith(".d.ts") && !name.startsWith("public"))
      .map((name) => readFile(join(library, name), "utf8")),
  );
  const found = new Map<string, string>();
  for (const text of texts) {
    for (const [, comment = "", name = ""] of text.matchAll(
      /\/\*\*((?:(?!\*\/)[^])*)\*\/\s*export declare (?:function|const) (\w+)/g,
    )) {
      const words = comment
        .replaceAll(/^\s*\* ?/gm, " ")
        .split(/(?:^|\s)@/)[0]!
        .replaceAll(/\s+/g, " ")
        .trim();
      found.set(name, /^.*?\.(?=\s|$)/.exec(words)?.[0] ?? words);
    }
  }
  return found;
}

/** A cache of summaries by library folder. The library does not change while the program runs. */
const known: Record<string, Promise<ReadonlyMap<string, string>>> = {};

/** The data of a chapter that is indexed. */
interface SearchedChapter {
  readonly id: string;
  readonly title: string;
  readonly question: string | null;
  readonly exercises: readonly { readonly id: string; readonly title: string }[];
  readonly places: readonly Place[];
}

/** The search index in reading order. A function is listed only at its first use, and a term once per chapter. */
export async function findables(chapters: readonly SearchedChapter[], library: string): Promise<Findable[]> {
  const says = await (known[library] ??= summaries(library));
  const seen = new Set<string>();
  return chapters.flatMap(({ id: chapter, title, question, exercises, places }): Findable[] => [
    // A short answer is found as its first question.
    ...(places[0]?.kind === "question"
      ? []
      : [{ kind: "chapter" as const, name: title, detail: question ?? "", chapter, cell: null }]),
    ...places.flatMap((place): Findable[] => {
      const { kind, name } = place;
      if (kind === "section" || kind === "text" || kind === "question") return [{ ...place, chapter }];
      const key = `${kind === "term" ? chapter : kind} ${name.toLowerCase()}`;
      if (seen.has(key)) return [];
      seen.add(key);
      if (kind === "function") return [{ ...place, chapter, detail: says.get(name) ?? "" }];
      if (kind === "term") return [{ ...place, chapter }];
      const exercise = exercises.find(({ id }) => id === name);
      return [{ ...place, chapter, name: exercise?.title ?? name, detail: name }];
    }),
  ]);
}
