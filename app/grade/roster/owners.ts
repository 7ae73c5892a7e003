/** Finds a submission's owners, a learner or a group, from its name. */
import { finderOf, wordsOf } from "./people";
import type { Person } from "./people";
import { plainWord } from "./table";

export interface Owners {
  /**
   * - `known`: its owners.
   * - `corrected`: its owners, as the teacher says.
   * - `guessed`: only a part of the name fits, and only this learner's.
   * - `unclear`: it could be any of these.
   * - `unknown`: it fits nobody.
   * - `nobody`: the teacher says that it does not count.
   */
  readonly kind: "known" | "corrected" | "guessed" | "unclear" | "unknown" | "nobody";
  readonly people: readonly Person[];
}

export interface OwnerOptions {
  /** The owners according to corrections.csv. An empty list excludes the submission. */
  readonly corrected?: (learner: string) => readonly Person[] | undefined;
  /** The exercise ids, whose words often appear in file names too. */
  readonly ids?: readonly string[];
}

/** Stop words in submission names that describe the work, not the learner. */
const aboutWork =
  "abgabe alt answer answers assignment aufgabe aufgaben chapter code copy exercise exercises export final hausaufgabe " +
  "homework hw lab late loesung losung neu new old solution solutions submission task ts tp ubung uebung ubungsblatt uebungsblatt version " +
  "week woche work zip";

/** Separators between the names of a group's members. */
const between = /[+&;,]|\s(?:and|und|et|y|e|en|i|a)\s/iu;
/** Separators that may also occur inside a name. */
const perhapsBetween = /[\s_-]/;

export function ownersAmong(people: readonly Person[], options: OwnerOptions = {}): (learner: string) => Owners {
  const { corrected = () => undefined, ids = [] } = options;
  const { find } = finderOf(people);
  const teams = new Map<string, Person[]>();
  for (const person of people) {
    const team = plainWord(person.group ?? "");
    if (team !== "") teams.set(team, [...(teams.get(team) ?? []), person]);
  }
  /** Adds these people's team mates. */
  const together = (some: readonly Person[]): readonly Person[] => [
    ...new Set(some.flatMap((one) => (one.isInTeam ? (teams.get(plainWord(one.group ?? "")) ?? [one]) : [one]))),
  ];
  const byWords = wordFinder(people, ids);
  /** Matches each part to a different person. Empty unless all parts match. */
  const byParts = (parts: readonly string[]): readonly Person[] => {
    const each = parts.map((given) => {
      const part = given.trim();
      const [found] = [find(part), byWords(part)].filter(({ length }) => length > 0);
      return found?.length === 1 ? found[0]! : undefined;
    });
    const found = each.filter((person) => person !== undefined);
    return parts.length > 1 && new Set(found).size === parts.length ? found : [];
  };

  return (learner) => {
    const said = corrected(learner);
    if (said !== undefined) return { kind: said.length === 0 ? "nobody" : "corrected", people: together(said) };
    const called = learner.replace(/ \(\d+\)$/, "");
    // Platforms append an id to a group's name, and it may equal a learner's id.
    const team = teams.get(plainWord(called)) ?? teams.get(plainWord(called.replace(/_\d+$/, "")));
    if (team !== undefined) return { kind: "known", people: team };
    const found = find(learner);
    // Before 4.1, Moodle appended one member to the group's name: `Team 3-Ada Lovelace_12345`.
    const beginnings = [...called.matchAll(/-/g)].map(({ index }) => teams.get(plainWord(called.slice(0, index))));
    const named = beginnings.find((members) => members !== undefined && found.some((one) => members.includes(one)));
    if (named !== undefined) return { kind: "known", people: named };
    if (found.length > 0) return found.length === 1 ? { kind: "known", people: together(found) } : unclear(found);
    const several = byParts(called.split(between));
    if (several.length > 0) return { kind: "known", people: together(several) };
    const similar = byWords(called);
    if (similar.length > 0)
      return similar.length === 1 ? { kind: "guessed", people: together(similar) } : unclear(similar);
    const joined = byParts(called.split(perhapsBetween).filter((part) => /\p{L}/u.test(part)));
    return joined.length > 0 ? { kind: "guessed", people: together(joined) } : { kind: "unknown", people: [] };
  };
}

/** Finds people whose name has all words of a text, ignoring stop words. Initials match: `H. Meier` is Horst. */
function wordFinder(people: readonly Person[], ids: readonly string[]): (text: string) => readonly Person[] {
  const ofWork = new Set([...aboutWork.split(" "), ...ids.flatMap((id) => id.split(/[/-]/))]);
  const names = people.map((person) => ({ person, own: new Set(wordsOf(person.name).flat()) }));
  const fits = (own: ReadonlySet<string>, words: readonly string[]): boolean => {
    const isOwn = (word: string): boolean =>
      own.has(word) || (word.length === 1 && [...own].some((one) => one.startsWith(word)));
    const hasAll = own.size > 1 && [...own].every((word) => words.includes(word));
    const isRestOfWork = words.every((word) => isOwn(word) || ofWork.has(word));
    return words.some((word) => word.length > 1 && own.has(word)) && (hasAll || isRestOfWork);
  };
  return (text) => {
    const spellings = wordsOf(text);
    return names.filter(({ own }) => spellings.some((words) => fits(own, words))).map(({ person }) => person);
  };
}

const unclear = (people: readonly Person[]): Owners => ({ kind: "unclear", people });
