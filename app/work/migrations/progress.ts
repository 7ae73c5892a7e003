/** `migrateProgress` brings .distlab/progress.json of any release to the present form. */
import { isTourChapter, tourPassages } from "../../course/tour-passages";
import { isNumberedChapter } from "../../course/notebook-ids";
import { isJsonFields, type JsonFields } from "../json-fields";
import { forEachEntry, inOrder, type Migration } from "./migration";

/** Up to 0.14.0, each chapter had a field `finished`, which nothing set or read. */
const withoutFinished: Migration = (stored, report) => {
  const { chapters } = stored;
  const dropField = forEachEntry(({ finished: _finished, ...chapter }) => chapter);
  return isJsonFields(chapters) ? { ...stored, chapters: dropField(chapters, report) } : stored;
};

const textIn = (fields: unknown, name: string): string =>
  isJsonFields(fields) && typeof fields[name] === "string" ? fields[name] : "";

/**
 * Up to 0.14.0, no route was stored. A reader followed the tour if they were at a step, unless they had since run a cell
 * in a chapter that the tour does not visit, or had named such a chapter. Everybody else is on the default route.
 */
const withRoute: Migration = (stored) => {
  const { route, tour, chapters } = stored;
  if (route !== undefined || textIn(tour, "current") === "") return stored;
  const at = textIn(tour, "at");
  const hasMovedOn = Object.entries(isJsonFields(chapters) ? chapters : {}).some(
    ([id, chapter]) =>
      isNumberedChapter(id) &&
      !isTourChapter(id) &&
      (textIn(chapter, "ranAt") > at || textIn(chapter, "chosenAt") > at),
  );
  return { ...stored, route: { id: hasMovedOn ? null : "tour", at } };
};

/**
 * Up to 0.14.0, any visit counted as reading on, and a step of the tour went on at its chapter's reading position. A
 * chapter of that time has no `readAt`, not even null. Its `ranAt` has served `withRoute`, and is dropped.
 */
const withPlaces: Migration = (stored) => {
  const { tour, chapters } = stored;
  if (!isJsonFields(chapters)) return stored;
  const stop = tourPassages.find(({ id }) => id === textIn(tour, "current"));
  const migrate = (id: string, { ranAt: _ranAt, ...chapter }: JsonFields): JsonFields => {
    if ("readAt" in chapter) return chapter;
    const cell = textIn(chapter, "cell");
    const readAt = textIn(chapter, "lastAt") || textIn(chapter, "openedAt");
    const isInStep = stop?.chapter === id && cell !== "" && readAt > textIn(tour, "at");
    return {
      ...chapter,
      readAt: Number.isNaN(Date.parse(readAt)) ? null : readAt,
      ...(isInStep && { step: { id: stop.id, cell, below: 0 } }),
    };
  };
  const entries = Object.entries(chapters).map(([id, one]) => [id, isJsonFields(one) ? migrate(id, one) : one]);
  return { ...stored, chapters: Object.fromEntries(entries) };
};

export const migrateProgress: Migration = inOrder([withoutFinished, withRoute, withPlaces]);
