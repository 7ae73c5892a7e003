/** Links into runs that searches and shrinking no longer find. Each sample's release made its changes and checksum. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { changesToRepeat, checksumOf } from "../../../../app/page/model/share-link";
import type { SharedRun } from "../../../../app/page/model/share-link";
import { answerRequest } from "../../../../lib/explain/what-if";
import type { ChangedRun, NextStep } from "../../../../lib/explain/what-if/messages";
import { playerOf } from "../../../support/evaluate";

type Sample = SharedRun & { readonly name: string; readonly release: string; readonly code: string };
const samples = JSON.parse(readFileSync(new URL("earlier-runs.json", import.meta.url), "utf8")) as Sample[];

test.each(samples)("a link of $release into $name replays, and can be changed", async (link) => {
  const player = playerOf([`player((() => { ${link.code} })());`]);
  const play = (changes: Sample["changes"]) => answerRequest({ player, changes, event: 0, show: true }) as ChangedRun;
  const sent = play(await changesToRepeat(link, play));
  expect(checksumOf(sent)).toBe(link.checksum);
  // The cell's own run stays today's.
  expect(play(link.changes).kind).toBe("refused");

  const moment = { player, changes: sent.changes, event: 0 };
  const { move } = (answerRequest(moment) as NextStep).moves.find(({ impossible }) => !impossible)!;
  const changed = answerRequest({ ...moment, change: { kind: "play", move } }) as ChangedRun;
  expect(changed.changes).toEqual([{ at: 0, kind: "play", move, ofEarlierRun: true }]);
  expect(changed.events.before).toBe(sent.events.before);
});
