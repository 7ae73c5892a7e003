/** A small chapter on a wall of 1280 × 720, with a clicker alone. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Browser, Page } from "playwright-core";
import { spaceTime } from "../../../lib/draw/space-time";
import { fragmentOf } from "../../../lib/course/problems/link";
import { roundDrawing } from "../../../lib/course/problems/practise";
import { kindOf, mark, roundOf } from "../../../lib/course/problems/problem";
import { raft } from "../../../lib/protocols/raft/complete";
import { simulate } from "../../../lib/sim";
import { clickThrough } from "../support/clicker";
import { makeCourse, shown, type CellSource, type CourseFolder } from "../support/course";
import { expectOnce, launch, newContext, poll, TestServer } from "../support/harness";

const chapter = "15-raft-log";
const kind = `${chapter}/next-leader`;
const claims = roundOf(kindOf(kind), 1).map((problem) => mark(problem, []).claim);
const text = (id: string, source: string): CellSource => ({ id, type: "markdown", source });
const picture = (height: number): unknown =>
  shown({
    "image/svg+xml": `<svg xmlns="http://www.w3.org/2000/svg" width="300" height="${height}" viewBox="0 0 300 ${height}"><rect width="300" height="${height}"/></svg>`,
  });
const question = { id: `${chapter}/enough`, question: "Are two servers enough?", choices: ["yes", "no"] };
const longRun = simulate({ protocol: raft({ members: 3, firstLeader: "A" }), untilMs: 800 });
const cells: readonly CellSource[] = [
  text("title", "# Raft\n\nA rule decides."),
  { id: "rule", source: "1;\n2;\n3;\n4;", outputs: [picture(300), picture(500)] },
  text("asks", "## Questions\n\nWhich machine made a mistake?"),
  text("answers", "Neither did.\n\n<details><summary>When is it committed?</summary>On a majority.</details>"),
  {
    id: "predict",
    source: "1;",
    metadata: { distlab: { prediction: { right: "no", why: "Two of five are no majority." } } },
    outputs: [shown({ "application/vnd.distlab.predict+json": question })],
  },
  text("help", "<details><summary>If you see only an empty diagram</summary>In Jupyter, add moves.</details>"),
  text("problems", "## Problems"),
  { id: "round", source: "2;", outputs: [shown(roundDrawing(kind, {}).toMimeBundle())] },
  text("diagram", "## A tall diagram"),
  { id: "tall", source: "3;", outputs: [shown(spaceTime(longRun, { heightMax: 3000, quiet: "keep" }).toMimeBundle())] },
];

let browser: Browser;
let course: CourseFolder;
let server: TestServer;

beforeAll(async () => {
  course = makeCourse([{ id: chapter, distlab: { id: chapter, title: "Raft" }, cells }], {});
  server = new TestServer(course);
  [browser] = await Promise.all([launch(), server.start()]);
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  course?.remove();
});

async function present(cell: string): Promise<Page> {
  const page = await (await newContext(browser, server, { viewport: { width: 1280, height: 720 } })).newPage();
  await page.goto(`${server.origin}/${chapter}.html?present#cell-${cell}`);
  await page.locator("html[data-live] .presenter").waitFor();
  return page;
}

test("the room sees each picture and the open code whole, and each answer one press after its question", async () => {
  const { texts, seen, unseen } = await clickThrough(await present("title"), 3);
  expect(unseen).toEqual([]);
  expect(seen).toEqual(expect.arrayContaining(["rule cell-editor 1", "rule shadow-output 1", "rule shadow-output 2"]));
  expect(texts.join()).toContain("If you see only");
  expect(texts.join()).not.toContain("In Jupyter");
  const pairs = [
    ["Which machine", "Neither did."],
    ["When is it committed?", "On a majority."],
    [question.question, "Two of five"],
    ...claims.map((claim, index) => [`Problem ${index + 1} of`, claim]),
  ];
  for (const [asked, answer] of pairs) {
    const stop = texts.findIndex((one) => one.includes(asked!));
    expect(texts[stop]).not.toContain(answer);
    expect(texts[stop + 1]).toContain(answer);
  }
});

test("the walk notices a picture that is cut off or covered", async () => {
  const page = await present("title");
  await page.addStyleTag({
    content: ".output { zoom: 1 !important } .cell-editor { position: relative; z-index: -1 }",
  });
  expect((await clickThrough(page)).unseen).toEqual(["rule cell-editor 1", "rule shadow-output 2"]);
});

test("hands are counted twice, the QR code opens what is shown, and the notes answer a problem", async () => {
  const page = await present("predict");
  const bars = (): Promise<readonly (string | null)[]> =>
    page.locator(".predict:visible .hands-bars i").evaluateAll((all) => all.map((bar) => bar.getAttribute("style")));
  await page.getByLabel("Hands for: yes").click();
  await page.keyboard.type("15\n5\n\n2\n20", { delay: 50 });
  await poll(bars).toEqual([75, 10, 25, 100].map((percent) => `width: ${percent}%;`));
  await page.getByRole("button", { name: "Address" }).click();
  await page.getByLabel("Address of your site").fill("192.168.1.20:8000");
  await page.getByAltText(`QR code for http://192.168.1.20:8000/${chapter}.html#cell-predict`).waitFor();
  await page.keyboard.press("PageDown");

  const opening = page.context().waitForEvent("page");
  await page.getByRole("button", { name: "Notes and clock" }).click();
  await page.evaluate("location.hash = '#cell-round'");
  const notes = await opening;
  await notes.getByText(claims[0]!).waitFor();
  const [asked, problem] = [kindOf(kind), roundOf(kindOf(kind), 1)[0]!];
  const choices = asked.choices(problem.given);
  await poll(() => notes.locator("section li").allTextContents()).toEqual(
    choices.map((choice) => `${choice}: ${asked.explain(problem.given, choice).why}`),
  );
  await page.getByRole("button", { name: "Address" }).click();
  await page.getByAltText(`QR code for http://192.168.1.20:8000/index.html#${fragmentOf(problem)}`).waitFor();
  await page.keyboard.press("PageDown");
  await page.locator(".problem").getByRole("button", { name: "Show the result" }).click();
  await poll(() => page.locator(".problem .hands .is-right").allTextContents()).toEqual(
    mark(problem, []).right.map((choice) => `${choices.indexOf(choice) + 1}. ${choice}`),
  );
  // A room's answers are not the teacher's.
  expectOnce(await server.ask("course/practice")).toEqual([]);
});

test("a countdown shows the time that is left, survives a reload, ends, and can be stopped", async () => {
  const page = await present("predict");
  const start = Date.now();
  const expectAfter = async (seconds: number, left: string): Promise<void> => {
    await page.clock.setFixedTime(start + 1000 * seconds);
    await poll(() => page.getByRole("timer").innerText()).toBe(left);
  };
  await page.clock.setFixedTime(start);
  await page.getByLabel("Minutes").fill("2");
  await page.getByRole("button", { name: "Countdown" }).click();
  await expectAfter(0, "2:00");
  await expectAfter(1, "1:59");
  await page.reload();
  await expectAfter(119.75, "0:01");
  await expectAfter(120, "Time is up");
  await page.getByRole("button", { name: "Stop countdown" }).click();
  await page.getByLabel("Minutes").waitFor();
  expectOnce(await page.getByRole("timer").count()).toBe(0);
});

test("the lower part of a diagram that is taller than the wall has its nodes' names", async () => {
  const page = await present("tall");
  const names = page.locator(".pinned-names text");
  await page.locator(".still-run svg").waitFor();
  expectOnce(await names.count()).toBe(0);
  for (let press = 0; press < 3; press++) await page.keyboard.press("ArrowRight");
  await poll(() => names.allTextContents()).toEqual(["A", "B", "C"]);
  const { y } = (await names.first().boundingBox())!;
  expect(y).toBeGreaterThanOrEqual(0);
  expect(y).toBeLessThan(50);
});
