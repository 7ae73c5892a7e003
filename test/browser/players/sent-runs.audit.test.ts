/** The rarer ways in which a run is sent: as a file, from a talk, and to a course that has changed meanwhile. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { encodeLink } from "../../../app/page/model/share-link";
import { cellOf, expectOnce, scrollTo } from "../support/harness";
import {
  button,
  change,
  copied,
  course,
  homepage,
  opened,
  ownRun,
  seen,
  sender,
  server,
  stageOf,
} from "../support/two-readers";

test("where the course has no address, a protocol of one's own is sent as a file", async () => {
  writeFileSync(join(course.path, "package.json"), "{}");
  const { page, cell } = await ownRun("My shop");
  await button(cell, "Copy link").click();
  const download = page.waitForEvent("download");
  await button(page, "Save a file").click();
  const file = join(course.path, "for you.html");
  await (await download).saveAs(file);
  const other = await opened(pathToFileURL(file).href);
  await button(other, "Run").click();
  expectOnce(await seen(stageOf(other))).toEqual(await seen(cell));
});

test("a run that was played by hand in a talk opens at the same step", async () => {
  const page = await sender.newPage();
  await page.goto(`${server.origin}/14-raft-election.html?present#cell-by-hand`);
  await page.locator("html[data-live]").waitFor({ state: "attached" });
  const cell = cellOf(page, "by-hand");
  await scrollTo(cell);
  await change(cell, /^B's “election” timer/);
  await button(cell, /^A receives /).click();
  await cell.getByText("Your run, 2 choices").waitFor();
  const other = await opened(await copied(page, button(cell, "Copy link")));
  expect((await seen(stageOf(other))).slice(0, 2)).toEqual((await seen(cell)).slice(0, 2));
});

test("a receiver is told when the run is not the one that was sent", async () => {
  const cells = [{ cell: "lock-run", original: "as it was", source: "as it was", controls: [] }];
  const changes = [{ at: 206, kind: "crash", node: "A" }] as const;
  const page = await opened(
    `${homepage}failure-lock.html#${await encodeLink({ cells, run: { output: 0, changes, checksum: "other" } })}`,
  );
  await page.getByText("This run does not go as it did for the sender").waitFor();
  await page.evaluate("location.hash = location.hash.slice(0, -20)");
  await page.getByText("part of it is missing or damaged").waitFor();
});

test("a link into a run that an earlier release shrank opens as it was sent", async () => {
  const samples = JSON.parse(
    readFileSync(new URL("../../library/explain/what-if/earlier-runs.json", import.meta.url), "utf8"),
  );
  const { code, changes, checksum } = samples.find(({ name }: { name: string }) => name === "shrinkRun");
  const source = `import { always, drop, pause, player, sequential, service, show, shrinkRun } from "distlab";
    show(player((() => { ${code.replace("always(", "always<typeof protocol>(")} })()));`;
  const cells = [{ cell: "own", original: "", source, controls: [] }];
  const link = await encodeLink({ cells, isAlone: true, run: { output: 0, changes, checksum } });
  const page = await opened(`${homepage}failure-lock.html#${link}`);
  await button(page, "Run").click();
  await page.getByText("What if client receives “ok” from bank?").first().waitFor();
  expectOnce(await page.getByText("The course may have changed").count()).toBe(0);
});
