/** The ninety-minute lesson of docs/instructor.md, with a clicker at 1280 × 720. DISTLAB_STOPS names a folder for screenshots. */
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { linksIn, planOf, rowsOf } from "../../programs/page/plans";
import { sampledIf } from "../../support/sample";
import { clickThrough } from "../support/clicker";
import { copyOfTheCourse, type CourseFolder } from "../support/course";
import { cellOf, launch, newContext, poll, TestServer } from "../support/harness";

const chapters = ["05-two-generals", "10-cap", "14-raft-election", "17-two-and-three-phase-commit"];

let course: CourseFolder;
let server: TestServer;
let browser: Browser;

beforeAll(async () => {
  course = copyOfTheCourse("committed", chapters);
  server = new TestServer(course, true);
  [browser] = await Promise.all([launch(), server.start()]);
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

const parts = rowsOf(planOf("Ninety minutes")).flatMap(([, what = ""]) => linksIn(what));
const folderFor = (part: string): string | undefined =>
  process.env["DISTLAB_STOPS"] && join(process.env["DISTLAB_STOPS"], part.replaceAll(/\W/g, ""));

async function open(part: string): Promise<Page> {
  const context = await newContext(browser, server, {
    viewport: { width: 1280, height: 720 },
    reducedMotion: "reduce",
  });
  const page = await context.newPage();
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  onTestFinished(async () => {
    await context.close();
    expect(errors).toEqual([]);
  });
  // A room reaches the course over plain HTTP, where a page lacks this function.
  await page.addInitScript("delete Crypto.prototype.randomUUID");
  await page.goto(
    `${server.origin}/${linksIn(planOf("Ninety minutes") + planOf("Half a day")).find(({ words }) => words === part)!.address}`,
  );
  await page.locator("html[data-live] .presenter").waitFor();
  return page;
}

interface Expected {
  /** Cells whose picture or code the plan relies on. */
  readonly cells: readonly string[];
  readonly questions: readonly (readonly [question: string, answer: RegExp])[];
  /** The text before which the plan leaves the section. */
  readonly endText?: string;
}

const oneProblem = (cell: string): Expected => ({
  cells: [cell],
  questions: [["Problem 1 of", /Next problem/]],
  endText: "Problem 2 of",
});

const expected: Readonly<Record<string, Expected>> = {
  "Two Bobs": {
    cells: ["quiet-day", "bad-day", "same-figure", "thousand-afternoons"],
    questions: [
      ["What has the replica stored?", /Bob is stored twice/],
      ["Which machine made a mistake?", /Neither did/],
      ["What does the primary know", /indistinguishable/],
      ["In how many of 1,000 runs", /About 700\.|706/],
    ],
  },
  "An id for each request": {
    cells: ["remember", "crash-between", "on-disk", "atomic-figure"],
    questions: [["What is stored in", /twice\.|An id protects a row/]],
  },
  "An election": {
    cells: ["player", "roles-figure"],
    questions: [["What do the others do when A crashes?", /term 2|Both elections/]],
  },
  "One vote per term": {
    cells: ["votes-figure"],
    questions: [["Why can two candidates not both", /majorities/]],
    endText: "The helper checkElection",
  },
  "The network splits": {
    cells: ["two-thick-lines", "terms-figure"],
    questions: [
      ["how many servers believe", /Both A and E believe/],
      ["Which of them becomes a follower?", /A becomes a follower as soon as/],
    ],
    endText: "Now you are the network",
  },
  "You are a server": oneProblem("practise-you-are-a-server"),
  Close: { cells: ["summary-figure"], questions: [], endText: "Every message carries" },
};

for (const { words } of parts.filter(({ address }) => !/#cell-(task-|title)/.test(address)))
  test(
    `${words}: each picture is seen whole, and each answer after its question`,
    sampledIf(words === "An election"),
    async () => {
      const { cells, questions, endText } = expected[words]!;
      const { texts, seen, unseen, letters } = await clickThrough(await open(words), 1, folderFor(words), endText);
      expect(Object.entries(letters).filter(([, size]) => size < 18)).toEqual([]);
      expect(unseen.filter((name) => endText === undefined || cells.includes(name.split(" ")[0]!))).toEqual([]);
      expect(seen.map((name) => name.split(" ")[0])).toEqual(expect.arrayContaining([...cells]));
      for (const [question, answer] of questions) {
        const asked = texts.findIndex((text) => text.includes(question));
        expect(asked, question).toBeGreaterThanOrEqual(0);
        expect(
          texts.findIndex((text) => answer.test(text)),
          question,
        ).toBeGreaterThan(asked);
      }
    },
  );

test.each([
  ["who gets an answer", "practise-who-answers"],
  ["takes one node's place", "practise-you-are-in-a-commit"],
])("half a day, %s: the problems are seen whole", async (words, cell) => {
  const { seen, unseen } = await clickThrough(await open(words), 1, folderFor(words), "Problem 3 of");
  const inCell = (name: string): boolean => name.startsWith(`${cell} `);
  expect(seen.filter(inCell).length).toBeGreaterThan(1);
  expect(unseen.filter(inCell)).toEqual([]);
});

async function photograph(page: Page, name: string): Promise<void> {
  const folder = folderFor("exercises");
  if (folder) await page.screenshot({ path: join(folder, `${name}.png`) });
}

test("idempotent-receiver: the room gets the task, its address, a countdown and a failing run", async () => {
  const page = await open("`idempotent-receiver`");
  await page.getByLabel("Minutes", { exact: true }).pressSequentially("35\n");
  await page.getByRole("button", { name: "Address" }).click();
  await page.getByLabel("Address of your site").fill("example.org/ds");
  await page.keyboard.press("Enter");
  const code = page.getByAltText(
    "QR code for https://example.org/ds/05-two-generals.html#cell-task-idempotent-receiver",
  );
  await poll(() => code.evaluate((image) => Reflect.get(image, "naturalWidth"))).toBeGreaterThan(0);
  await page.keyboard.press("ArrowRight");
  await code.waitFor({ state: "hidden" });
  await page.reload();
  await poll(() => page.locator(".countdown").innerText()).toMatch(/^34:\d\d\s+Finished early\?/);
  await photograph(page, "task");
  const exercise = cellOf(page, "check-idempotent-receiver");
  await exercise.locator("[data-exercise] .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(
    'export function receive(state: any, { id, body }: any, client: any, out: any) {\n  out.send(client, { kind: "Reply", id, result: state.rows.push(body) });\n}',
  );
  await exercise.getByRole("button", { name: "Check", exact: true }).click();
  await exercise.locator(".result").waitFor();
  const { seen } = await clickThrough(page, 1, folderFor("failing run"), "Repair: the double top-up");
  expect(seen).toContain("check-idempotent-receiver player-output 1");
  await page.clock.setFixedTime(Date.now() + 35 * 60_000);
  await page.getByText("Time is up").waitFor();
});

test("both counts of a problem are wide bars, and the clicker goes on from a count to a reason for and one against", async () => {
  const page = await open("You are the client");
  const problem = cellOf(page, "practise-you-are-the-client");
  await problem.getByRole("button", { name: "Count again" }).waitFor();
  await page.keyboard.type("20\n9\n12\n5\n1\n\n24\n2\n22", { delay: 50 });
  await photograph(page, "counts");
  for (const count of [0, 1])
    expect((await problem.locator(".hands-bars i").nth(count).boundingBox())!.width).toBeGreaterThan(300);
  const { texts } = await clickThrough(page, 1, folderFor("counts"), "Problem 2 of");
  expect(new Set(texts).size).toBe(3);
});

test("two-leaders: a move is played by its number", async () => {
  const page = await open("`two-leaders`");
  await page.getByRole("button", { name: "Play it step by step" }).click();
  await page.getByText("What happens after step 0?").waitFor();
  await page.keyboard.press("1");
  await page.getByText("What happens after step 1?").waitFor();
  await photograph(page, "moves");
});

test("one press too many is undone by one press back, and fast presses skip no sentence", async () => {
  const page = await open("An election");
  const { texts } = await clickThrough(page);
  await page.keyboard.press("PageUp");
  expect((await clickThrough(page)).texts).toEqual(texts.slice(-1));
  const place = cellOf(page, "player").locator(".dln-place");
  for (let press = 0; press < 30 && !(await place.textContent())!.startsWith("1 of"); press++)
    await page.keyboard.press("PageUp", { delay: 100 });
  await Promise.all([1, 2, 3].map(() => page.keyboard.press("PageDown")));
  await poll(() => place.innerText()).toMatch(/^4 of/);
});
