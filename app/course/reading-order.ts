/**
 * The course is read in the order of its chapters' numbers, in these parts. Each begins with the chapter that it names.
 */
const parts: readonly { readonly title: string; readonly first: number }[] = [
  { title: "Why distribute, and what goes wrong", first: 1 },
  { title: "What can be known", first: 5 },
  { title: "Replication", first: 8 },
  { title: "Agreement", first: 12 },
  { title: "Transactions", first: 17 },
  { title: "In practice", first: 19 },
  { title: "Further subjects", first: 21 },
  { title: "Build it yourself", first: 24 },
];

/** The subjects of the short answers, in the order in which they are listed. */
export const subjects: readonly string[] = [
  "Deploying and changing",
  "Seeing what a system does",
  "Overload",
  "Storage and recovery",
  "Logs and streams",
  "Queries across shards",
  "Replicas and regions",
  "Ids and concurrent writes",
  "Coordination",
  "Testing",
];

/** @param id of a notebook, or anything that begins with one: "05-two-generals/idempotent-receiver" */
const numberIn = (id: string): number => Number(/^\d\d(?=-)/.exec(id)?.[0] ?? 0) || 100;

/**
 * Ids of notebooks or exercises, or names of files: by chapter, and by name within one. Those without a number come
 * last.
 */
export const inReadingOrder = (ids: readonly string[]): string[] =>
  ids.toSorted((one, other) => numberIn(one) - numberIn(other) || (one < other ? -1 : 1));

/** The title of the part that a chapter belongs to. */
export const partOf = (id: string): string => parts.findLast(({ first }) => first <= numberIn(id))!.title;

/** A chapter's minutes are for reading. In a lab, that is the smallest part of the work. */
const labs = new Map([
  ["24-build-a-store", "several evenings"],
  ["25-four-challenges", "four evenings"],
  ["26-a-checkout", "two evenings"],
  ["27-shards-that-move", "two evenings"],
]);

/** Advice on choosing a lab. The first page shows it after the chapter's question. */
export const labAdvice: ReadonlyMap<string, string> = new Map([
  ["24-build-a-store", "Choose this lab to write consensus yourself."],
  ["25-four-challenges", "Choose this lab for small tasks with a score."],
  ["26-a-checkout", "Choose this lab if you write services at work."],
  ["27-shards-that-move", "Choose this lab if you build or run databases."],
]);

/** How long a chapter takes, for a list of chapters. */
export const timeFor = (id: string, minutes: number): string =>
  `${minutes} min${labs.has(id) ? ` + ${labs.get(id)}` : ""}`;
