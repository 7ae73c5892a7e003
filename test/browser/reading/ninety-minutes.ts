/** The ninety-minute lesson of docs/instructor.md, with a clicker at 1280 × 720. DISTLAB_STOPS names a folder for screenshots. */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { linksIn, planOf, rowsOf } from "../../programs/page/plans";
import { clickThrough } from "../support/clicker";
import { copyOfTheCourse } from "../support/course";
import { newContext } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const chapters = ["05-two-generals", "10-cap", "14-raft-election", "17-two-and-three-phase-commit"];

useCourse(() => copyOfTheCourse("committed", chapters), { graded: true });

const parts = rowsOf(planOf("Ninety minutes")).flatMap(([, what = ""]) => linksIn(what));
export const folderFor = (part: string): string | undefined =>
  process.env["DISTLAB_STOPS"] && join(process.env["DISTLAB_STOPS"], part.replaceAll(/\W/g, ""));

export async function open(part: string, prepare?: (page: Page) => Promise<unknown>): Promise<Page> {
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
  await prepare?.(page);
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

/** One case for each chosen part of the plan. */
export function testParts(isChosen: (words: string) => boolean): void {
  for (const { words } of parts.filter((part) => isChosen(part.words) && !/#cell-(task-|title)/.test(part.address)))
    test(`${words}: each picture is seen whole, and each answer after its question`, async () => {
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
    });
}
