/** The people on a roster, from any file that a platform or an office exports. */
import { worksheetPlaces } from "./moodle";
import type { WorksheetPlaces } from "./moodle";
import { linesAboveMost, plainWord, readTable } from "./table";
import type { Columns, Table } from "./table";
import { timeOf } from "./times";

export interface Person {
  /** The full name: `Ada Lovelace`. May be empty. */
  readonly name: string;
  /** The institution's id. May be empty. */
  readonly id: string;
  /** Every id, login and e-mail address in the row. */
  readonly ids: readonly string[];
  /** When a platform says that they handed in, in milliseconds since 1970. */
  readonly handedIn?: number;
  readonly group?: string;
  /** Set if the group submits together. Otherwise `group` is only a label, which may match a submission's name. */
  readonly isInTeam?: true;
  /** The number by which Moodle assigns feedback. */
  readonly participant?: string;
  /** The line number in the roster file. */
  readonly line: number;
}

export interface Roster {
  readonly people: readonly Person[];
  readonly table: Table<RosterColumn>;
}

export type RosterColumn =
  | "number"
  | "platform"
  | "login"
  | "email"
  | "first"
  | "last"
  | "name"
  | "submitted"
  | "group";

/** Column names in English, German, French and Spanish, and those of Canvas, Moodle, Gradescope and Classroom 50. */
const columns: Columns<RosterColumn> = {
  number:
    /^(sisuserid|sisid|sid|(student|user|person|learner|registration|matriculation)(id|no|nr|number)|studentidnumber|idnumber|orgdefinedid|matrikel(nummer|nr)?|matrnr|numeroetudiant|numerodetudiant|matricula|legajo|dni|nia)$/,
  platform: /^(id|identifier|number|nummer|nr|no|kennung|canvasuserid|githubid|numero|identifiant|identificador)$/,
  login:
    /^(sisloginid|login|loginid|loginname|user|username|benutzername|account|netid|uniid|github|githubusername|githublogin|learner|nomdutilisateur|usuario|nombredeusuario)$/,
  email:
    /^(email|emailaddress|mail|emailadresse|mailadresse|eaddress|courriel|adressedecourriel|adressemail|correo(electronico)?|direcciondecorreo)$/,
  first: /^(firstname|givenname|given|first|forename|vorname|prenom|nombre)$/,
  last: /^(lastname|surname|familyname|last|family|nachname|familienname|nom|nomdefamille|apellidos?)$/,
  name: /^(name|fullname|student|studentname|students|displayname|participant|vollstandigername|nomcomplet|nombrecompleto|sortablename|namevornachname)$/,
  group: /^(group|groupname|team|teamname|gruppe|gruppenname|groupe|equipe|grupo|equipo|gruppo)$/,
  submitted: /^(lastmodifiedsubmission|submittedat|submissiontime|submissiondate)$/,
};

/** @throws Error that says what is wrong with the file */
export function readRoster(bytes: Buffer): Roster {
  // .xlsx and .ods files are zip archives.
  if (bytes.subarray(0, 2).toString() === "PK") throw new Error(`it is not a CSV file. ${whatToDo}`);
  const table = readTable(bytes, columns);
  const worksheets = table.cells.slice(0, linesAboveMost).map((_, index) => worksheetPlaces(table.cells, index));
  const header = worksheets.findIndex((places) => places !== undefined);
  const roster =
    header === -1
      ? { people: table.header === -1 ? withoutHeader(table.cells) : table.rows.flatMap(personOf), table }
      : { people: peopleInWorksheet(table, header, worksheets[header]!), table: { ...table, header } };
  if (roster.people.length === 0) {
    throw new Error(`it contains no learners. ${whatToDo}`);
  }
  return roster;
}

/** Reads the people in a Moodle worksheet: its fixed columns by index, and the others by name. */
function peopleInWorksheet(
  table: Table<RosterColumn>,
  header: number,
  { identifier, group, grade, submitted }: WorksheetPlaces,
): readonly Person[] {
  const named = new Map(table.header === header ? table.rows.map(({ line, values }) => [line, values]) : []);
  // Where learners are anonymous, their status follows the identifier.
  const isOther = Object.values(table.places).includes(1) && table.places.name !== 1;
  const hasNames = grade - (group === -1 ? 0 : 1) > 2 && (table.header !== header || !isOther);
  return table.cells.slice(header + 1).flatMap((row, index) => {
    const line = header + 1 + index + table.firstLine;
    const cell = (place: number): string => (row[place] ?? "").trim();
    const values = { ...nothing, ...named.get(line) };
    const name = values.name || (hasNames && values.first + values.last === "" ? cell(1) : "");
    // `Participant 123`, in the teacher's language.
    const platform = cell(identifier).replace(/^\D+(?=\d+$)/, "");
    const team = cell(group) === "" ? {} : { group: cell(group), isInTeam: true as const };
    const found = personOf({ line, values: { ...values, name, platform, submitted: cell(submitted) } });
    return found.map((person) => ({ ...person, ...team, participant: platform }));
  });
}

const nothing = {
  number: "",
  platform: "",
  login: "",
  email: "",
  first: "",
  last: "",
  name: "",
  submitted: "",
  group: "",
};

const whatToDo =
  "Give a CSV file with a row for each learner and a header such as name, id, email; " +
  "Excel saves one with File, Save as, CSV UTF-8";

function personOf({ line, values }: Table<RosterColumn>["rows"][number]): readonly Person[] {
  const { number, platform, login, email, first, last, submitted, group } = values;
  const name = first !== "" || last !== "" ? `${first} ${last || values.name}`.trim() : inOrder(values.name);
  // Skip Canvas's row of maximum points, and its test student.
  if (/^(points possible|test student)$/i.test(name)) return [];
  const ids = [number, platform, login, email].filter((id) => id !== "");
  if (name === "" && ids.length === 0) return [];
  const handedIn = timeOf(submitted);
  const team = group === "" ? {} : { group };
  return [{ name, id: ids[0] ?? "", ids, line, ...team, ...(handedIn === undefined ? {} : { handedIn }) }];
}

/**
 * Assigns people to the groups of a second list. Each group submits together.
 * @throws Error that names who is not on the roster, or is in two groups
 */
export function withGroups(people: readonly Person[], groups: readonly Person[]): readonly Person[] {
  const { find } = finderOf(people);
  const teams = new Map<Person, string>();
  for (const { group = "", name, id, ids, line } of groups) {
    if (group === "") continue;
    const [found, ...others] = [...ids, name].map(find).find(({ length }) => length > 0) ?? [];
    if (found === undefined) throw new Error(`line ${line} names ${name || id}, who is not on the roster`);
    if (others.length > 0)
      throw new Error(`line ${line}: ${name || id} could be several learners; add a column with ids`);
    const other = teams.get(found) ?? group;
    if (plainWord(other) !== plainWord(group))
      throw new Error(
        `line ${line} puts ${name || id} into ${group}, and an earlier line into ${other}; keep one of them`,
      );
    teams.set(found, group);
  }
  return people.map((person) =>
    teams.has(person) ? { ...person, group: teams.get(person)!, isInTeam: true } : person,
  );
}

/** `Lovelace, Ada` is Ada Lovelace. */
function inOrder(name: string): string {
  const parts = name.split(",").map((part) => part.trim());
  return parts.length === 2 && parts.every((part) => part !== "") ? `${parts[1]} ${parts[0]}` : name;
}

/** Reads a roster without a header: a cell with a digit or @ is an id. Rows of unequal length are not a table. */
function withoutHeader(cells: readonly (readonly string[])[]): readonly Person[] {
  const filled = cells.filter((row) => row.some((cell) => cell.trim() !== ""));
  if (new Set(filled.map((row) => row.length)).size > 1) return [];
  return cells.flatMap((row, index) => {
    const texts = row.map((cell) => cell.trim()).filter((cell) => cell !== "");
    const ids = texts.filter((text) => /[\d@]/.test(text));
    const name = inOrder(texts.filter((text) => !/[\d@]/.test(text)).join(" "));
    return texts.length === 0 ? [] : [{ name, id: ids[0] ?? "", ids, line: index + 1 }];
  });
}

/** Finds the person that a name of a submission stands for. */
export interface Finder {
  /** All people that the name may refer to. */
  find(learner: string): readonly Person[];
}

/** The first matching rule decides: the whole id, name and id suffix, name, id suffix, id without leading zeros. */
export function finderOf(people: readonly Person[]): Finder {
  const known = people.map((person) => ({
    person,
    ids: new Set(person.ids.flatMap((id) => [foldedId(id), foldedId(id.replace(/@.*/, ""))])),
    shortIds: new Set(person.ids.map((id) => withoutZeros(foldedId(id)))),
    names: new Set(spellings(person.name)),
  }));
  return {
    find(called) {
      const learner = called.replace(/ \(\d+\)$/, "");
      const whole = foldedId(learner);
      // Platforms put their id behind the name, and several attempts are numbered.
      const [, before = learner, after = ""] = /^(.+?)_([^_]+(?:@.+)?)$/.exec(learner) ?? [];
      const suffix = foldedId(after);
      const spelled = new Set([...spellings(learner), ...spellings(before)]);
      const isNamed = ({ names }: (typeof known)[number]): boolean => [...names].some((name) => spelled.has(name));
      const forms: readonly ((one: (typeof known)[number]) => boolean)[] = [
        ({ ids }) => ids.has(whole),
        (one) => one.ids.has(suffix) && isNamed(one),
        isNamed,
        // `mueller_2` is a second attempt, and 2 may be the number of somebody's row.
        ({ ids }) => !/^\d{1,2}$/.test(suffix) && ids.has(suffix),
        // A spreadsheet may have turned 00123 into 123.
        ({ shortIds }) => /^\d+$/.test(whole) && shortIds.has(withoutZeros(whole)),
      ];
      for (const fits of forms) {
        const found = known.filter((one) => fits(one));
        if (found.length > 0) return found.map(({ person }) => person);
      }
      return [];
    },
  };
}

/** An id in the form that is compared. A spreadsheet may have saved 1002 as 1002.0 or 1002,00. */
export const foldedId = (id: string): string =>
  id
    .normalize("NFC")
    .trim()
    .toLowerCase()
    .replace(/^(\d+)[.,]00?$/, "$1");
export const withoutZeros = (id: string): string => id.replace(/^0+(?=.)/, "");

/** Whether a submission matched only by its id, while its name looks like another person's. */
export function isNamedOtherwise(learner: string, { name, ids }: Person): boolean {
  const [, before = ""] = /^(\D+)_[^_]+(?: \(\d+\))?$/.exec(learner) ?? [];
  const words = wordsOf(name).flat();
  if (before === "" || words.length === 0) return false;
  const called = wordsOf(before).map((parts) => parts.join(""));
  return (
    ![learner, before].some((text) => ids.map(foldedId).includes(foldedId(text))) &&
    !words.some((word) => called.some((text) => text.includes(word)))
  );
}

/**
 * A name in the forms in which files carry it: in any order, as one word, with and without accents. Müller is also
 * written Mueller.
 */
function spellings(name: string): readonly string[] {
  return wordsOf(name).flatMap((words) =>
    words.map((_, index) => [...words.slice(index), ...words.slice(0, index)].join("")),
  );
}

/** A name's words in two spellings: with accents removed, and with umlauts as ae, oe and ue. */
export function wordsOf(name: string): readonly (readonly string[])[] {
  const german = name.normalize("NFC").replaceAll(/[äöüÄÖÜ]/g, (letter) => `${letter.normalize("NFD")[0]}e`);
  return [name, german].map((text) =>
    text
      .replaceAll(/ß/g, "ss")
      .split(/[^\p{L}\p{M}'’]+/u)
      .map(plainWord)
      .filter((word) => word !== ""),
  );
}
