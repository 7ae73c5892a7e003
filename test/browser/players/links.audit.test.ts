/**
 * A cell with its code as a link, on the course's own server and on a site: the code stands beside the reader's, runs only
 * when she says so, and reaches nothing of hers.
 */
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { codeVersionOf } from "../../../app/course/earlier-chapter-versions";
import { encodeLink } from "../../../app/page/model/share-link";
import { expectOnce, outputOf, poll, run, savedIs, textOf, type as typeInto, exerciseIn } from "../support/harness";
import { chapter, context, files, linked, notebook, openAt, original, press, savedBy, server } from "./links";
const linkWith = (source: string): Promise<string> =>
  encodeLink({
    cells: [{ cell: "two-bobs", original, source, controls: [] }],
    codeVersion: codeVersionOf(notebook),
  });

/** Tries what would reach the reader's work, and says what it got. */
const curious = `import { existsSync, readdirSync } from "node:fs";
const got: string[] = [];
const here = globalThis as unknown as { indexedDB?: { open(name: string): unknown }; caches?: { keys(): Promise<string[]> } };
try { here.indexedDB!.open("distlab:distributed-systems"); got.push("database"); } catch {}
try { got.push(...(await here.caches!.keys())); } catch {}
if (existsSync("/course/exercises")) got.push(...readdirSync("/course/exercises"));
for (const address of ["/", "https://course.invalid/"]) try { await fetch(new URL(address, "ADDRESS")); got.push(address); } catch {}
// The reader's own cells get her answers when they say "check".
console.log("got", JSON.stringify(got), insertBob.client);`;

const places = [
  ["the course's server", () => `${server.origin}/${chapter}.html`],
  ["a site", () => `${files.address}${chapter}.html`],
] as const;

test.each(places)("on %s, code from a link stands beside the reader's and runs apart", async (_, address) => {
  const page = await openAt(address());
  await typeInto(page, "two-bobs", '"my own"');
  await savedIs(page, "saved");
  const answer = exerciseIn(page, "05-two-generals/idempotent-receiver");
  await answer.locator(".cm-content").first().click();
  await page.keyboard.type("// my answer");
  await answer.locator('[data-answer="saved"]').waitFor();
  await page.close();

  const hash = await linkWith(curious.replace("ADDRESS", new URL(address()).origin));
  const again = await openAt(`${address()}#${hash}`);
  await linked(again).getByText("It runs only when you press Run below").waitFor();
  await run(again, "two-bobs");
  await poll(() => outputOf(again, "two-bobs").textContent()).toContain("my own");
  expectOnce(await linked(again).locator(".outputs").count()).toBe(0);

  await press(again, "Run");
  await linked(again)
    .getByText(/got \[/)
    .waitFor();
  await poll(() => linked(again).locator(".outputs").textContent()).toContain("got [] primary");
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');

  // A second link in the same tab, which the reader takes over.
  await again.evaluate(`location.hash = ${JSON.stringify(await linkWith('"second"'))}`);
  await linked(again).getByText('"second"').waitFor();
  await press(again, "Add to my notebook");
  await poll(() => linked(again).count()).toBe(0);
  await poll(() => textOf(again, "two-bobs")).toBe('"my own"');
  await again.locator(".cell-editor").getByText('"second"').waitFor();
  expect(again.url()).toBe(address());
});

test("a link in which a mail program has replaced the # still opens", async () => {
  const page = await context.newPage();
  await page.goto(`${files.address}${chapter}.html%23${await linkWith('"by mail"')}`);
  await linked(page).getByText('"by mail"').waitFor();
});

test("a chapter is saved as a file with the reader's own text, and a newer file is not taken for an older one", async () => {
  const page = await openAt(`${server.origin}/${chapter}.html`);
  const save = async (text: string): Promise<Page> => {
    await typeInto(page, "two-bobs", text);
    await page.getByRole("button", { name: "Chapter actions" }).click();
    const file = await savedBy(page, () => page.getByRole("menuitem", { name: "Save as one file" }).click());
    return openAt(pathToFileURL(file).href);
  };
  const first = await save('"my own"');
  await poll(() => textOf(first, "two-bobs")).toBe('"my own"');
  await run(first, "two-bobs");
  await savedIs(first, "saved");
  await first.close();
  const second = await save('"my newer one"');
  await poll(() => textOf(second, "two-bobs")).toBe('"my newer one"');
});
