/**
 * Links to runs that format 3 and later ones have stored still play, and go as they went. They count messages and effects,
 * so a rule that sends one message more or fewer can break them. The samples were made by those releases' code.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { changesToRepeat, checksumOf } from "../../../app/page/model/share-link";
import { parseLinkAddress } from "../../../app/page/model/link-address";
import type { ReleaseRecords } from "../../../app/course/earlier-chapter-versions";
import { resolveSharedLink } from "../../../app/page/model/resolve-link";
import { selfContainedCells, rebuildNotebook } from "../../../app/page/model/shared-cells";
import { answerRequest } from "../../../lib/explain/what-if";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { playerOf } from "../../support/evaluate";
import { formatsFrom } from "../../formats/versions";

const read = (path: string): unknown => JSON.parse(readFileSync(join(import.meta.dirname, "../..", path), "utf8"));

/** `chapter` is null where the link brings code of the sender's own. */
const links = formatsFrom(3).flatMap((format) => read(`formats/${format}/links.json`)) as {
  name: string;
  chapter: string | null;
  link: string;
}[];

const records = read("../app/course/released-chapters.json") as ReleaseRecords;

/** Its copy was written as a second write, which was a fault. It opens, and the page says that the run differs. */
const repaired = /^multi-leader: Request from Ben to B is duplicated/;

/** A format may repeat an earlier one's link. Sorted by name, neighbours often need the same code. */
const runLinks = new Map(
  links
    .filter(({ link }) => link.startsWith("run-"))
    .toSorted((one, other) => one.name.localeCompare(other.name, "en"))
    .map((one) => [`${one.chapter} ${one.link}`, one]),
);

let lastShown = { code: "", player: "" };

/** Runs the code unless it ran last, since it takes far longer than a link's changes. */
function playerShownBy(code: string): string {
  if (code !== lastShown.code) lastShown = { code, player: playerOf([code]) };
  return lastShown.player;
}

test.each([...runLinks.values()])("the link to $name", async ({ name, chapter, link }) => {
  const course = chapter === null ? null : readNotebook(read(`../notebooks/${chapter}.ipynb`));
  const sent = await resolveSharedLink(chapter, course, parseLinkAddress(link)!, async () => records);
  const { run, appliesCleanly: isWhole } = sent.link;
  const { notebook, id } = rebuildNotebook(sent.course, sent.link);
  const player = playerShownBy(
    selfContainedCells(notebook, id)
      .map(({ source }) => source)
      .join("\n"),
  );
  const play = (changes: readonly RunChange[]) => answerRequest({ player, event: 0, changes, show: true });
  const future = play(await changesToRepeat(run!, play));
  const isSame = future.kind === "changed" ? checksumOf(future) === run!.checksum : future;
  expect([isWhole, isSame]).toEqual([true, !repaired.test(name)]);
});
