/** What service.gate.test.ts and service.audit.test.ts share. Importing it adds its hooks. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { servicePlayer } from "distlab";
import type { BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { serviceScenarios } from "../../support/service-scenarios";
import { copyOfTheCourse, notebookOf, shown } from "../support/course";
import { cellOf, newContext, open, scrollTo } from "../support/harness";
import { browser, server, useCourse } from "../support/session";
import { inMotion } from "../support/player-parts";

export const [chapter, briefs] = ["05-two-generals", "28-design-a-service"];
export const first = "01-why-distribute";
const [shop, day] = serviceScenarios.calm;
export const designFor = (size: string): string =>
  `const design = { parts: { machine: { size: "${size}" } } } as const;`;
const sourceFor = (scene: string, design = JSON.stringify(shop)): string =>
  `import { servicePlayer, show, slider } from "distlab";\nshow(servicePlayer(${design}, ${scene}));`;

useCourse(
  () => {
    const folder = copyOfTheCourse("committed", [first, chapter, briefs]);
    const compared = servicePlayer(...serviceScenarios.cache, { before: serviceScenarios.uncached[0] });
    const damaged = { "application/vnd.distlab.service+json": { version: 1, model: "{}" }, "text/plain": "as text" };
    const stored = JSON.parse(
      readFileSync(new URL("../../support/service-outputs-0.4.0.json", import.meta.url), "utf8"),
    );
    const cells = [
      { id: "compared", source: "// stored", outputs: [shown(compared.toMimeBundle())] },
      { id: "shop", source: sourceFor(JSON.stringify(day)), outputs: [shown(servicePlayer(shop, day).toMimeBundle())] },
      { id: "load", source: sourceFor("{ requests: { view: { perSecond: slider(50, { min: 10, max: 150 }) } } }") },
      { id: "design", source: designFor("small") },
      {
        id: "follows",
        source: sourceFor(JSON.stringify(day), "design"),
        outputs: [shown(servicePlayer(shop, day).toMimeBundle())],
      },
      {
        id: "old",
        source: "// stored",
        outputs: [shown({ "application/vnd.distlab.service+json": stored["replica-run"] })],
      },
      { id: "damaged", source: "// stored", outputs: [shown(damaged)] },
    ];
    writeFileSync(folder.notebook(chapter), JSON.stringify(notebookOf({ id: chapter, cells })));
    return folder;
  },
  { graded: true },
);

export async function visit(id: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await newContext(browser, server, {
    viewport: { width: 1280, height: 720 },
    ...inMotion,
    ...options,
  });
  const { page, faults } = await open(context, server, id);
  onTestFinished(async () => {
    await context.close();
    expect(faults).toEqual([]);
  });
  return page;
}

export async function viewIn(page: Page, cell: string): Promise<Locator> {
  await scrollTo(cellOf(page, cell));
  await cellOf(page, cell).locator(".service-view").waitFor();
  return cellOf(page, cell).locator(".service-view");
}
export const press = (view: Locator, name: string | RegExp) => view.getByRole("button", { name, exact: true }).click();

export async function picture(page: Page, name: string): Promise<void> {
  if (process.env["PICTURES"]) await page.screenshot({ path: join(process.env["PICTURES"], `${name}.png`) });
}
