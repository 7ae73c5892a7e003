/** Today's course keeps what the releases promised. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readNotebooks } from "../../../app/tools/release/record-files";
import { brokenPromises, readPromises, releasedChapterIds } from "../../../app/tools/release/check-compatibility";

const root = join(import.meta.dirname, "../../..");

describe("today's course", () => {
  const [promises, notebooks] = [readPromises(root), readNotebooks(root)];

  test.each(releasedChapterIds(promises))("%s keeps the meaning of old addresses and answers", (chapter) => {
    expect(brokenPromises(promises, notebooks, chapter)).toEqual([]);
  });
});
