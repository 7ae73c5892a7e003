/** A site's chapter is readable after 200 kB, and runs without a connection after a visit. */
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { outputOf, poll, run, savedIs, type as typeInto } from "../support/harness";
import { asked, context, openChapter, partOf, server } from "./site";

test("a chapter can be read after 200 kB, before the page's scripts are asked for", async () => {
  const page = await context.newPage();
  await page.goto(`${server.address}05-two-generals.html`);
  await page.locator("html[data-live]").waitFor();
  const before = asked.slice(
    0,
    asked.findIndex((url) => /\/(?:chunk|editor|start)-/.test(url)),
  );
  expect(before.some((url) => url.endsWith(".css"))).toBe(true);
  expect(before.filter((url) => url.endsWith(".woff2")).length).toBeGreaterThan(1);
  const sizes = before.map((url) => gzipSync(readFileSync(partOf(url))).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(200_000);
});

test("after a visit the course opens and runs without a connection", async () => {
  const page = await openChapter("05-two-generals");
  // The last file that is kept for the next visit.
  const last = "06-failure-detection-cells";
  const isKept = `caches.keys().then((names) => Promise.all(names.map((name) => caches.open(name).then((one) => one.keys()))))
    .then((kept) => kept.flat().some(({ url }) => url.includes("${last}")))`;
  await poll(() => page.evaluate(isKept)).toBe(true);
  await context.setOffline(true);
  await page.reload();
  await page.locator(".cell").first().waitFor();
  await run(page, "two-bobs");
  await poll(() => outputOf(page, "two-bobs").textContent()).toContain("10 Bob");
  // What has scripts of its own is shown without them.
  await typeInto(page, "two-bobs", 'import { display } from "tslab";\ndisplay.html("<p>seen</p><script>1</script>");');
  await run(page, "two-bobs");
  await outputOf(page, "two-bobs").frameLocator("iframe").getByText("seen").waitFor();
  await savedIs(page, "saved");
  await page.getByRole("link", { name: "distlab" }).click();
  await page.getByRole("link", { name: /Continue where you left off/ }).click();
  await page.locator(".cell").first().waitFor();
});
