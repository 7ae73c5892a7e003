/** What incidents.gate.test.ts and incidents.audit.test.ts share. Importing it adds its hooks. */
import type { Browser, BrowserContext, BrowserContextOptions, Locator } from "playwright-core";
import { afterAll, afterEach, beforeAll } from "vitest";
import { vanishedChange } from "../../../lib/course/problems/incidents/incident-kinds";
import { roundDrawing } from "../../../lib/course/problems/practise";
import { makeCourse, shown, type CourseFolder } from "../support/course";
import { launch, newContext, open, TestServer } from "../support/harness";
import type { CourseServer } from "../support/place";
import { SiteServer } from "../support/site-server";

export const { id, causes } = vanishedChange;
export const fence = "Reject writes under an older lease";

let browser: Browser;
let course: CourseFolder;
export let site: SiteServer;
export let server: TestServer;
const contexts: BrowserContext[] = [];

beforeAll(async () => {
  const cells = [
    { id: "title", type: "markdown" as const, source: "# On call\n\n## My change vanished" },
    {
      id: "round",
      source: `import { practise } from "distlab";\npractise("${id}");`,
      outputs: [shown(roundDrawing(id, {}).toMimeBundle())],
    },
  ];
  course = makeCourse(
    [
      { id: "01-first", distlab: { id: "01-first", title: "First" }, cells: cells.slice(0, 1) },
      { id: "on-call", distlab: { id: "on-call", title: "On call" }, cells },
    ],
    {},
  );
  site = new SiteServer(course, false);
  server = new TestServer(course, false);
  [browser] = await Promise.all([launch(), site.start(), server.start()]);
});
afterEach(() => Promise.all(contexts.splice(0).map((context) => context.close())));
afterAll(async () => {
  await browser?.close();
  await Promise.all([site?.close(), server?.close()]);
  course.remove();
});

export async function visit(host: CourseServer, place: string, options: BrowserContextOptions = {}) {
  const context = await newContext(browser, host, options);
  contexts.push(context);
  const opened = await open(context, host, place);
  return { ...opened, card: opened.page.getByRole("region", { name: "Incident" }) };
}

export async function choose(card: Locator, name: string): Promise<void> {
  await card.getByRole("radio", { name, exact: true }).click();
  await card.locator("footer .primary").click();
}
