/**
 * `corrections.csv`, beside the reports: the teacher's assignments of ambiguous names to learners or exercises. Each
 * run adds a row for every unclear name, and reads the rows that the teacher has filled in.
 */
import { readIfPresent } from "../../work/disk/files";
import { foldedName } from "../submissions/names";
import { calledIn } from "./matching";
import type { Matched } from "./matching";
import { addRows } from "./own-table";
import { finderOf } from "./people";
import type { Person } from "./people";
import { readTable } from "./table";
import type { Columns } from "./table";

export const correctionsFile = "corrections.csv";

export interface Corrections {
  /** The learners named in the file, if there is no roster. */
  readonly people: readonly Person[];
  /** A submission's owners: empty if it does not count, undefined without a correction. */
  ownersOf(learner: string): readonly Person[] | undefined;
  /** Which exercise a file of a learner's answers. */
  exerciseOf(learner: string, path: string): string | undefined;
}

const columns: Columns<"found" | "is"> = {
  found: /^(found|name|file|submission|handedin)$/,
  is: /^(is|means|exercise|learner)$/,
};

/** What the teacher writes for a submission that does not count. */
const nobody = /^(nobody|-|–)$/i;

/**
 * @param people everybody on the roster, if there is one
 * @throws Error that names the line, and who or what is not known
 */
export async function readCorrections(
  path: string,
  ids: readonly string[],
  people?: readonly Person[],
): Promise<Corrections> {
  const bytes = await readIfPresent(path);
  const { places, rows } = readTable(bytes ?? Buffer.from("found,is"), columns);
  if (places.found === -1 || places.is === -1) throw new Error(`${path} has no header with the columns found, is`);
  const exercises = new Map<string, string>();
  const owners = new Map<string, readonly Person[]>();
  const named = new Map<string, Person>();
  const { find } = finderOf(people ?? []);
  const personOf = (name: string, where: string): Person => {
    const isPath = /^\d\d-.+\//.test(name);
    const found = isPath ? [] : people === undefined ? [pseudonym(name, named)] : find(name);
    if (found.length === 1) return found[0]!;
    const no = people === undefined ? "is no exercise" : "is neither an exercise nor on the roster";
    const why = found.length === 0 ? no : "could be several learners; write an id";
    throw new Error(`${where}: "${name}" ${why}. Write a learner, several with + between them, an exercise, or nobody`);
  };
  for (const { line, values } of rows) {
    if (values.found === "" || values.is === "") continue;
    const found = foldedName(values.found);
    if (exercises.has(found) || owners.has(found))
      throw new Error(`${path}, line ${line}, names ${values.found} a second time; keep one of the rows`);
    const where = `${path}, line ${line}`;
    const exercise = exerciseCalled(values.is, ids, where);
    if (exercise !== undefined) exercises.set(found, exercise);
    else if (nobody.test(values.is)) owners.set(found, []);
    else
      owners.set(
        found,
        values.is.split(/\s*[+;]\s*/).map((name) => personOf(name, where)),
      );
  }
  return {
    people: [...named.values()],
    ownersOf: (learner) => owners.get(foldedName(learner)),
    exerciseOf(learner, file) {
      const base = file.slice(file.lastIndexOf("/") + 1);
      const [found] = [`${learner}/${file}`, file, base].map((name) => exercises.get(foldedName(name))).filter(Boolean);
      return found;
    },
  };
}

/** Resolves an exercise's name, such as `idempotent-receiver`, or its full id. */
function exerciseCalled(text: string, ids: readonly string[], where: string): string | undefined {
  const called = foldedName(text.replace(/\.ts$/, ""));
  const found = ids.filter((id) => id === called || id.split("/")[1] === called);
  if (found.length > 1) throw new Error(`${where}: "${text}" could be ${found.join(" or ")}; write one of these`);
  return found[0];
}

function pseudonym(name: string, named: Map<string, Person>): Person {
  const person = named.get(foldedName(name)) ?? { name, id: "", ids: [], line: -1 - named.size };
  named.set(foldedName(name), person);
  return person;
}

export interface Unclear {
  /** The name of a submission, or of a file with its learner's: `ada/aufgabe1.ts`. */
  readonly found: string;
  /** The candidate learners or exercises. */
  readonly perhaps: string;
}

/** The items that the teacher must assign: submissions that match no learner, and files that match no exercise. */
export function unclearIn({ unassigned, unclear = [], results }: Matched): readonly Unclear[] {
  const isRosterKnown =
    results.some(({ name }) => name !== undefined) || unassigned.some(({ possible }) => possible.length > 0);
  const people = unassigned.map(({ learner, possible }) => ({
    found: learner,
    perhaps: possible.map((person) => toldApart(person, possible)).join(" or "),
  }));
  const files = unclear.map(({ learner, name, perhaps }) => ({
    found: `${learner}/${name}`,
    perhaps: perhaps.join(" or "),
  }));
  return [...(isRosterKnown ? people : []), ...files];
}

/** An unambiguous label for a person: the name, or the id if the name is shared. */
function toldApart(person: Person, among: readonly Person[]): string {
  const isShared = finderOf(among).find(person.name).length > 1;
  return isShared && person.id !== "" ? person.id : calledIn(person);
}

/** Appends a row for each new unclear name. Existing rows are unchanged. */
export async function addUnclear(path: string, unclear: readonly Unclear[], separator?: string): Promise<void> {
  if (unclear.length === 0) return;
  const rows = unclear.map(({ found, perhaps }) => ({ found, is: "", perhaps }));
  await addRows<"found" | "is" | "perhaps">(path, { ...columns, perhaps: /^perhaps$/ }, "found", rows, separator);
}
