/** Plays the reader of each narrated run, with every change that the page's menus offer. */
import { expect, test } from "vitest";
import { stories } from "./chapters";
import { begin, findings, make, offered, sampleOf, variantsOf, type Played } from "./played";
import { runOf } from "./shown";

function* everySingleChange(plain: Played): Generator<Played> {
  for (const change of offered(plain)) yield make(plain, change);
}

for (const story of stories)
  test(`${story.chapter} ${story.cell}: no word is false after any single change, or in a larger sample`, async () => {
    const plain = begin(runOf(story.chapter, story.cell));
    expect(findings(story, everySingleChange(plain), sampleOf(plain, await variantsOf(story, plain), 100))).toEqual([]);
  });
