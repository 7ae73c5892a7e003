/** `migrateProgress` brings .distlab/progress.json of any release to the present form. */
import { isJsonFields } from "../json-fields";
import { forEachEntry, inOrder, type Migration } from "./migration";

/** Up to 0.14.0, each chapter had a field `finished`, which nothing set or read. */
const withoutFinished: Migration = (stored, report) => {
  const { chapters } = stored;
  const dropField = forEachEntry(({ finished: _finished, ...chapter }) => chapter);
  return isJsonFields(chapters) ? { ...stored, chapters: dropField(chapters, report) } : stored;
};

export const migrateProgress: Migration = inOrder([withoutFinished]);
