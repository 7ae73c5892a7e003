/**
 * In which order the course is read, and its parts. A chapter keeps its number for ever, because answers, links and
 * progress are stored under it; its place is where its number stands here. A chapter may be missing, and one that is not
 * listed stands at the end, in the last part.
 */
export const parts: readonly { readonly title: string; readonly chapters: readonly number[] }[] = [
  { title: "Why distribute, and what goes wrong", chapters: [1, 2, 3, 4] },
  { title: "What can be known", chapters: [5, 6, 7] },
  { title: "Replication", chapters: [8, 9, 10, 11] },
  { title: "Agreement", chapters: [12, 13, 14, 15, 16] },
  { title: "Transactions and events", chapters: [21, 17, 18, 22] },
  { title: "In practice", chapters: [19, 23, 20] },
  { title: "Build it yourself", chapters: [24, 25] },
];

const numbers = parts.flatMap(({ chapters }) => chapters);

/** @param id of a notebook, or anything that begins with one: "05-two-generals/idempotent-receiver" */
const numberIn = (id: string): number => Number(/^\d\d(?=-)/.exec(id)?.[0] ?? Number.NaN);

function placeOf(id: string): number {
  const place = numbers.indexOf(numberIn(id));
  return place === -1 ? numbers.length : place;
}

/** Ids of notebooks or exercises, or names of files, as the course is read: by chapter, and by name within one. */
export const inReadingOrder = (ids: readonly string[]): string[] =>
  ids.toSorted((one, other) => placeOf(one) - placeOf(other) || (one < other ? -1 : 1));

/** The title of the part that a chapter belongs to. */
export const partOf = (id: string): string =>
  (parts.find(({ chapters }) => chapters.includes(numberIn(id))) ?? parts.at(-1))!.title;
