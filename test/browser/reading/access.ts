/** What access.gate.test.ts and access.audit.test.ts share. Importing it adds its hooks. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { afterEach, beforeEach } from "vitest";
import { fixtureCourse } from "../support/fixture";
import { newContext, open } from "../support/harness";
import { browser, course, server, useCourse } from "../support/session";

const contexts: BrowserContext[] = [];
const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
export const chapter = "14-raft-election";

useCourse(() => fixtureCourse());
beforeEach(() => course.restore());
afterEach(async () => {
  await Promise.all(contexts.splice(0).map((context) => context.close()));
  await server.endKernels();
});

export async function openIn(options: BrowserContextOptions, at: string): Promise<Page> {
  const context = await newContext(browser, server, options);
  contexts.push(context);
  return (await open(context, server, at)).page;
}

/** What axe finds, one line each. */
export async function complaints(page: Page): Promise<string[]> {
  await page.evaluate(axe);
  const found = (await page.evaluate(
    "axe.run(document, { resultTypes: ['violations'] }).then((r) => r.violations.map((v) => v.id + ': ' + v.nodes.map((n) => n.target.join(' ') + ' ' + n.failureSummary).join(' | ')))",
  )) as string[];
  return found;
}

export const phone: BrowserContextOptions = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
