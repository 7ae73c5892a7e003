/** Finds a submission's owners, a learner or a group, by the first rule that fits its name. whole-name.ts checks the match. */
import { createIdFinder } from "./ids-in-names";
import { createPersonFinder, wordsOf } from "./people";
import type { Person } from "./people";
import { normaliseName } from "./table";

export interface Owners {
  /**
   * How the submission's name matched `people`:
   * - `known`: the name identifies them.
   * - `corrected`: the teacher assigned them in corrections.csv.
   * - `guessed`: only a part of the name matches, but it matches nobody else.
   * - `by id`: no other rule identifies them, but their login or id is a part of the name.
   * - `unclear`: any one of them could be the owner.
   * - `unknown`: the name matches nobody.
   * - `nobody`: the teacher has excluded the submission.
   */
  readonly kind: "known" | "corrected" | "guessed" | "by id" | "unclear" | "unknown" | "nobody";
  readonly people: readonly Person[];
  /** Whether the name is that of a group on the roster. */
  readonly isGroupName?: true;
  /** Other learners whom a part of the name fits. */
  readonly alsoNamed?: readonly Person[];
  /** Whether only an id matches, while the rest looks like another person's name. */
  readonly isOnlyById?: boolean;
}

export interface OwnerOptions {
  /** The owners according to corrections.csv. An empty list excludes the submission. */
  readonly corrected?: (learner: string) => readonly Person[] | undefined;
  /** The exercise ids, whose words often appear in file names too. */
  readonly ids?: readonly string[];
  /** The names of all submissions, whose shared words identify nobody. */
  readonly names?: readonly string[];
}

/** Stop words in submission names that describe the work, not the learner. */
const workStopWords =
  "abgabe alt answer answers assignment aufgabe aufgaben chapter code copy exercise exercises export final hausaufgabe " +
  "homework hw lab late loesung losung neu new old solution solutions submission task ts tp ubung uebung ubungsblatt uebungsblatt version " +
  "week woche work zip";

export const stopWordsOf = (ids: readonly string[]): ReadonlySet<string> =>
  new Set([...workStopWords.split(" "), ...ids.flatMap((id) => id.split(/[/-]/))]);

/** Separators between the names of a group's members. */
export const memberSeparatorPattern = /[+&;,]|\s(?:and|und|et|y|e|en|i|a)\s/iu;
/** Separators that may also occur inside a name. */
const ambiguousSeparatorPattern = /[\s_-]/;

/** The members of each team, by its normalised name. */
function teamsOf(people: readonly Person[]): ReadonlyMap<string, readonly Person[]> {
  const teams = new Map<string, Person[]>();
  for (const person of people) {
    const team = normaliseName(person.group ?? "");
    if (team !== "") teams.set(team, [...(teams.get(team) ?? []), person]);
  }
  return teams;
}

/** Returns a function that adds people's team mates. */
export function teamMateFinder(people: readonly Person[]): (learners: readonly Person[]) => readonly Person[] {
  const teams = teamsOf(people);
  return (learners) => [
    ...new Set(
      learners.flatMap((member) =>
        member.isInTeam ? (teams.get(normaliseName(member.group ?? "")) ?? [member]) : [member],
      ),
    ),
  ];
}

export function createOwnerFinder(
  people: readonly Person[],
  options: OwnerOptions = {},
): (submissionName: string) => Owners {
  const { corrected = () => undefined, ids = [], names = [] } = options;
  const { find } = createPersonFinder(people);
  const teams = teamsOf(people);
  const withTeamMates = teamMateFinder(people);
  const findByWords = wordFinder(people, ids);
  /** Matches each part to a different person. Empty unless all parts match. */
  const findByParts = (parts: readonly string[]): readonly Person[] => {
    const personPerPart = parts.map((rawPart) => {
      const part = rawPart.trim();
      const [matchedPeople] = [find(part), findByWords(part)].filter(({ length }) => length > 0);
      return matchedPeople?.length === 1 ? matchedPeople[0]! : undefined;
    });
    const matchedPeople = personPerPart.filter((person) => person !== undefined);
    return parts.length > 1 && new Set(matchedPeople).size === parts.length ? matchedPeople : [];
  };

  const findByName = (submissionName: string): Owners => {
    const correctedOwners = corrected(submissionName);
    if (correctedOwners !== undefined)
      return { kind: correctedOwners.length === 0 ? "nobody" : "corrected", people: withTeamMates(correctedOwners) };
    const baseName = submissionName.replace(/ \(\d+\)$/, "");
    // Platforms append an id to a group's name, and it may equal a learner's id.
    const team = teams.get(normaliseName(baseName)) ?? teams.get(normaliseName(baseName.replace(/_\d+$/, "")));
    if (team !== undefined) return { kind: "known", people: team, isGroupName: true };
    const matchedPeople = find(submissionName);
    // Before 4.1, Moodle appended one member to the group's name: `Team 3-Ada Lovelace_12345`.
    const prefixTeams = [...baseName.matchAll(/-/g)].map(({ index }) =>
      teams.get(normaliseName(baseName.slice(0, index))),
    );
    const prefixTeam = prefixTeams.find(
      (members) => members !== undefined && matchedPeople.some((member) => members.includes(member)),
    );
    if (prefixTeam !== undefined) return { kind: "known", people: prefixTeam, isGroupName: true };
    if (matchedPeople.length > 0)
      return matchedPeople.length === 1
        ? { kind: "known", people: withTeamMates(matchedPeople) }
        : unclearOwners(matchedPeople);
    const listedMembers = findByParts(baseName.split(memberSeparatorPattern));
    if (listedMembers.length > 0) return { kind: "known", people: withTeamMates(listedMembers) };
    const partialMatches = findByWords(baseName);
    if (partialMatches.length > 0)
      return partialMatches.length === 1
        ? { kind: "guessed", people: withTeamMates(partialMatches) }
        : unclearOwners(partialMatches);
    const guessedMembers = findByParts(baseName.split(ambiguousSeparatorPattern).filter((part) => /\p{L}/u.test(part)));
    return guessedMembers.length > 0
      ? { kind: "guessed", people: withTeamMates(guessedMembers) }
      : { kind: "unknown", people: [] };
  };

  const findByIds = createIdFinder(people, names);
  return (submissionName) => {
    const owners = findByName(submissionName);
    if (owners.kind !== "unknown" && owners.kind !== "unclear") return owners;
    const matches = findByIds(submissionName).filter(
      (person) => owners.kind === "unknown" || owners.people.includes(person),
    );
    if (matches.length === 0) return owners;
    const team = withTeamMates(matches.slice(0, 1));
    return matches.every((person) => team.includes(person)) ? { kind: "by id", people: team } : unclearOwners(matches);
  };
}

/** Finds people whose name has all words of a text, ignoring stop words. Initials match: `H. Meier` is Horst. */
function wordFinder(people: readonly Person[], ids: readonly string[]): (text: string) => readonly Person[] {
  const stopWords = stopWordsOf(ids);
  const names = people.map((person) => ({ person, own: new Set(wordsOf(person.name).flat()) }));
  const matchesName = (nameWords: ReadonlySet<string>, words: readonly string[]): boolean => {
    const isInName = (word: string): boolean =>
      nameWords.has(word) || (word.length === 1 && [...nameWords].some((nameWord) => nameWord.startsWith(word)));
    const hasFullName = nameWords.size > 1 && [...nameWords].every((word) => words.includes(word));
    const hasOnlyNameAndStopWords = words.every((word) => isInName(word) || stopWords.has(word));
    return words.some((word) => word.length > 1 && nameWords.has(word)) && (hasFullName || hasOnlyNameAndStopWords);
  };
  return (text) => {
    const spellings = wordsOf(text);
    return names
      .filter(({ own: nameWords }) => spellings.some((words) => matchesName(nameWords, words)))
      .map(({ person }) => person);
  };
}

const unclearOwners = (people: readonly Person[]): Owners => ({ kind: "unclear", people });
