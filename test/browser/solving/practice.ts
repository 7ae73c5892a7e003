/** What practice.gate.test.ts and practice.audit.test.ts share. Importing it adds its hooks. */
import type { Browser, BrowserContext, BrowserContextOptions, Locator } from "playwright-core";
import { afterAll, afterEach, beforeAll } from "vitest";
import { roundDrawing } from "../../../lib/course/problems/practise";
import { kindOf, mark, roundOf } from "../../../lib/course/problems/problem";
import { makeCourse, shown, type CourseFolder } from "../support/course";
import { launch, newContext, open } from "../support/harness";
import type { CourseServer } from "../support/place";
import { SiteServer } from "../support/site-server";

export const chapter = "15-raft-log";
export const id = `${chapter}/next-leader`;
export const round = roundOf(kindOf(id), 1);
/** An answer to the first problem that follows one of the usual mistakes. */
export const mistaken = Object.values(kindOf(id).mistakes)
  .map((mistake) =>
    kindOf(id)
      .choices(round[0]!.given)
      .filter((choice) => mistake.holds(round[0]!.given, choice)),
  )
  .find((choices) => mark(round[0]!, choices).hint !== undefined)!;
const question = { id: `${chapter}/enough`, question: "Are two servers enough?", choices: ["yes", "no"] };

let browser: Browser;
export let course: CourseFolder;
export let site: CourseServer;
const contexts: BrowserContext[] = [];

export const cells = [
  { id: "title", type: "markdown" as const, source: "# Raft\n\n## Who may become leader?" },
  {
    id: "round",
    source: `import { practise } from "distlab";\npractise("${id}");`,
    outputs: [shown(roundDrawing(id, {}).toMimeBundle())],
  },
  {
    id: "ask",
    source: "1;",
    metadata: {
      distlab: {
        prediction: { setting: "There are five servers.", right: "no", why: "Two of five are no majority." },
      },
    },
    outputs: [shown({ "application/vnd.distlab.predict+json": question })],
  },
];

beforeAll(async () => {
  course = makeCourse([{ id: chapter, distlab: { id: chapter, title: "Raft" }, cells }], {});
  const server = new SiteServer(course, false);
  [browser, site] = await Promise.all([launch(), server.start().then(() => server)]);
});
afterEach(() => Promise.all(contexts.splice(0).map((context) => context.close())));
afterAll(async () => {
  await browser?.close();
  await site?.close();
  course.remove();
});

export async function visit(place: string, options: BrowserContextOptions = {}, server = site) {
  const context = await newContext(browser, server, options);
  contexts.push(context);
  const opened = await open(context, server, place);
  return { ...opened, card: opened.page.getByRole("region", { name: "Problem" }) };
}

export async function answer(card: Locator, choices: readonly string[]): Promise<void> {
  for (const name of choices) await card.getByRole("checkbox", { name, exact: true }).click();
  await card.getByRole("button", { name: "Check" }).click();
}
export const topOf = (card: Locator) => card.locator(".problem-top > b, .problem-top > b + span").allTextContents();
export const press = (card: Locator, name: string) => card.getByRole("button", { name, exact: true }).click();
