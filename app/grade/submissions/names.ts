/** Classifies a file by its name: its kind, and the exercise that it answers, even after renaming. */

export type FileKind = "code" | "notebook" | "archive" | "other";

/** File extensions, including those that browsers and mail programs add: `answer.ts.txt`, `chapter.ipynb.json`. */
const endings: readonly (readonly [FileKind, RegExp])[] = [
  ["archive", /\.(zip|eml|tar|tgz|tar\.gz)$/i],
  // The work file that a site exports, with any prefix or suffix.
  ["archive", /[ _-]*distlab-work[^/]*\.json(\.txt)?$/i],
  ["notebook", /\.ipynb(\.(txt|json))?$/i],
  ["other", /\.d\.[cm]?ts$/i],
  ["code", /(\.([cm]?[jt]s|[jt]sx|txt))+$/i],
];

const baseOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

export function fileKind(path: string): FileKind {
  return endings.find(([, ending]) => ending.test(baseOf(path)))?.[0] ?? "other";
}

/** The name of a file without its folder and its ending. */
export function stemOf(path: string): string {
  const base = baseOf(path);
  const known = endings.find(([, ending]) => ending.test(base))?.[1] ?? /\.[a-z0-9]{1,4}$/i;
  return base.replace(known, "") || base;
}

/** `findDisagreement`, `Find_Disagreement` and `find disagreement` are the same words. */
const wordsOf = (text: string): readonly string[] =>
  text
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== "");

/** Words that are added to the name of a revised or duplicate file. */
const additions = new Set(
  (
    "copy of copies kopie von copie de copia di neu new old alt backup orig original final last latest fixed corrected " +
    "version v rev try attempt draft answer solution my the abgabe versuch"
  ).split(" "),
);
const isAddition = (word: string): boolean => additions.has(word) || /^(v|try|attempt|final)?\d+$/.test(word);

/** Words that mark a companion file, such as a test, rather than an answer. */
const companions = ["test", "tests", "spec", "check", "checks", "notes", "readme"];
const isCompanion = (words: readonly string[]): boolean => words.some((word) => companions.includes(word));

/** An exercise that a file may answer. */
export interface Match {
  readonly id: string;
  /** Whether the name is unambiguous. */
  readonly isCertain: boolean;
}

/** Matches a file to an exercise by its name or its folder's. @param path with `/` */
export function exerciseOf(path: string, ids: readonly string[]): Match | undefined {
  const folders = path.split("/").slice(0, -1);
  const stem = wordsOf(stemOf(path));
  // An exercise may have such a word in its own name: `fool-the-tests`.
  const besideNames = ids.map((id) => without(stem, id.split("/")[1]!.split("-")) ?? stem);
  if (besideNames.every(isCompanion)) return undefined;
  const found = bestOf(stem, folders, ids);
  if (found !== undefined) return found;
  const folder = folders.findLast((name) => bestOf(wordsOf(name), [], ids)?.isCertain === true);
  const byFolder = folder === undefined ? undefined : bestOf(wordsOf(folder), folders, ids);
  return byFolder && { ...byFolder, isCertain: false };
}

/** The longest name that is among the words; of two exercises of one name, the one whose chapter is in the path. */
function bestOf(words: readonly string[], folders: readonly string[], ids: readonly string[]): Match | undefined {
  const matches = ids.flatMap((id) => {
    const [chapter = "", name = ""] = id.split("/");
    const rest = without(words, name.split("-"));
    if (rest === undefined) return [];
    const ofChapter = chapter.split("-");
    const isCertain = rest.every((word) => ofChapter.includes(word) || isAddition(word));
    return [{ id, isCertain, weight: name.length + (folders.includes(chapter) ? 0.5 : 0) }];
  });
  const [best, next] = matches.toSorted((a, b) => b.weight - a.weight);
  if (best === undefined) return undefined;
  return { id: best.id, isCertain: best.isCertain && best.weight !== next?.weight };
}

/** Removes a name, also one written as a single word, from the words. Undefined if it is not among them. */
function without(words: readonly string[], name: readonly string[]): readonly string[] | undefined {
  const joined = name.join("");
  for (let from = 0; from < words.length; from += 1) {
    for (const length of new Set([name.length, 1])) {
      if (words.slice(from, from + length).join("") === joined) {
        return [...words.slice(0, from), ...words.slice(from + length)];
      }
    }
  }
  return undefined;
}

/** Folds case and Unicode normalisation, as some file systems do: `Zoë` equals `ZOË`. */
export const foldedName = (name: string): string => name.normalize("NFC").toLowerCase();
