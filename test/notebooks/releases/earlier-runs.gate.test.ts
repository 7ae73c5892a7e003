/**
 * Schedules and links to runs that format 3 and later ones have stored still play, and go as they went. They count messages and effects,
 * so a rule that sends one message more or fewer can break them. The samples were made by those releases' code.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as distlab from "distlab";
import type { AnyProtocol, Data, Schedule } from "distlab";
import { expect, test } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { changesToRepeat, checksumOf } from "../../../app/page/model/share-link";
import { parseLinkAddress } from "../../../app/page/model/link-address";
import type { ReleaseRecords } from "../../../app/course/earlier-chapter-versions";
import { resolveSharedLink } from "../../../app/page/model/resolve-link";
import { selfContainedCells, rebuildNotebook } from "../../../app/page/model/shared-cells";
import { snapshots } from "../../../lib/base/trace/replay";
import { answerRequest } from "../../../lib/explain/what-if";
import type { RunChange } from "../../../lib/explain/what-if/intervention";
import { evaluate, playerOf } from "../../support/evaluate";
import { formatsFrom } from "../../formats/versions";

const read = (path: string): unknown => JSON.parse(readFileSync(join(import.meta.dirname, "../..", path), "utf8"));

interface StoredSchedule {
  readonly name: string;
  /** An expression that makes the protocol. */
  readonly protocol: string;
  /** The run shows a fault that these guards now prevent. */
  readonly without?: readonly string[];
  readonly schedule: Schedule;
  /** What each client was told, in order, and how each node was shown in the end. */
  readonly returned: Data;
  readonly views: Data;
}

function weakened(nodes: object, guards: readonly string[]): { readonly [node: string]: AnyProtocol } {
  return Object.fromEntries(Object.entries(nodes).map(([node, one]) => [node, distlab.withoutGuards(one, guards)]));
}

test.each(read("formats/3/schedules.json") as StoredSchedule[])("the schedule of $name", (stored) => {
  const made = evaluate(`return ${stored.protocol}`) as AnyProtocol;
  const protocol = stored.without ? weakened(made, stored.without) : made;
  const run = distlab.playSchedule({ protocol, properties: [] }, stored.schedule);
  const returned = run.trace.events.flatMap((event) => (event.kind === "complete" ? [[event.node, event.result]] : []));
  // The words for a decision are not in the samples.
  const viewOf = (node: string, state: Data) => ({ ...run.protocols[node]!.view!(state), decision: undefined });
  const views = snapshots(run).map(({ node, state }) => [node, state && viewOf(node, state)]);
  expect([returned, Object.fromEntries(views)]).toEqual([stored.returned, stored.views]);
});

/** `chapter` is null where the link brings code of the sender's own. */
const links = formatsFrom(3).flatMap((format) => read(`formats/${format}/links.json`)) as {
  name: string;
  chapter: string | null;
  link: string;
}[];

const records = read("../app/course/released-chapters.json") as ReleaseRecords;

/** Its copy was written as a second write, which was a fault. It opens, and the page says that the run differs. */
const repaired = /^multi-leader: Request from Ben to B is duplicated/;

test.each(links.filter(({ link }) => link.startsWith("run-")))("the link to $name", async ({ name, chapter, link }) => {
  const course = chapter === null ? null : readNotebook(read(`../notebooks/${chapter}.ipynb`));
  const sent = await resolveSharedLink(chapter, course, parseLinkAddress(link)!, async () => records);
  const { run, appliesCleanly: isWhole } = sent.link;
  const { notebook, id } = rebuildNotebook(sent.course, sent.link);
  const player = playerOf(selfContainedCells(notebook, id).map(({ source }) => source));
  const play = (changes: readonly RunChange[]) => answerRequest({ player, event: 0, changes, show: true });
  const future = play(await changesToRepeat(run!, play));
  const isSame = future.kind === "changed" ? checksumOf(future) === run!.checksum : future;
  expect([isWhole, isSame]).toEqual([true, !repaired.test(name)]);
});
