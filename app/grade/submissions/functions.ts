/** Which exercise a program answers, by its functions, where no name tells. */
import { exerciseFiles } from "../../../lib/grade/loader";
import { textOf } from "../../../lib/grade/modules";

/** By exercise: the names that an answer exports. */
export type ExportsOf = ReadonlyMap<string, readonly string[]>;

export const exportsIn = (root: string, ids: readonly string[]): ExportsOf =>
  new Map(ids.map((id) => [id, exportedBy(textOf(exerciseFiles(root, id).stub) ?? "")]));

const exportedBy = (stub: string): readonly string[] =>
  [...stub.matchAll(/^export (?:function\*?|const|let|class) (\w+)/gm)].map(([, name = ""]) => name);

/** A declaration that is not inside of another. */
const declares = (text: string, name: string): boolean =>
  new RegExp(`^(?:export\\s+)?(?:async\\s+)?(?:function\\*?|const|let|var|class)\\s+${name}\\b`, "m").test(text);

export interface Fitting {
  readonly id: string;
  /** All exercises that ask for the same functions, this one among them. */
  readonly fits: readonly string[];
}

/** The exercises of which a program has all functions. */
export function exercisesWith(text: string, exportsOf: ExportsOf): readonly Fitting[] {
  const found = [...exportsOf].filter(([, names]) => names.length > 0 && names.every((name) => declares(text, name)));
  const key = (names: readonly string[]): string => names.toSorted().join();
  return found.map(([id, names]) => ({
    id,
    fits: found.filter(([, others]) => key(others) === key(names)).map(([other]) => other),
  }));
}
