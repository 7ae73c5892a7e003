/** Further rounds of generated problems, and the review with a moved clock. */
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { kindOf, mark, roundOf } from "../../../lib/course/problems/problem";
import { cellOf, expectOnce, poll } from "../support/harness";
import { answer, chapter, id, mistaken, press, round, site, topOf, visit } from "./practice";

const dotsOf = (card: Locator) => card.locator(".problem-dots").getAttribute("aria-label");

test("an extra problem does not count, and the next round has its own problems and score", async () => {
  const { page, card } = await visit(chapter);
  const solve = async ([problem, ...rest]: typeof round): Promise<void> => {
    await answer(card, mark(problem!, []).right);
    await poll(() => topOf(card)).toEqual(["Right", "Who can become the next leader?"]);
    expectOnce(await card.getByText(/Another like this|Read the rule again/).count()).toBe(0);
    await press(card, rest.length > 0 ? "Next problem" : "End the round");
    if (rest.length > 0) await solve(rest);
  };
  await answer(card, mistaken);
  await press(card, "Another like this");
  await poll(() => topOf(card)).toEqual(["Work it out", "One more like it"]);
  await press(card, "Show me how");
  await poll(() => topOf(card)).toEqual(["The answer", "Who can become the next leader?"]);
  expectOnce(await card.locator(".tick.is-missed").count()).toBe(0);
  expectOnce(await dotsOf(card)).toBe("1 of 4 answered, 0 right");
  await poll(async () =>
    Object.values((await site.ask("course/practice")) as object).toSorted(
      (a, b) => Date.parse(a.at) - Date.parse(b.at),
    ),
  ).toMatchObject([
    { answer: mistaken, isInRound: true },
    { answer: [], isRight: false, isInRound: false },
  ]);
  await page.reload();
  await solve(round.slice(1));
  await card.getByText("A day after a miss").waitFor();
  await press(card, "Another round");
  await poll(() => topOf(card)).toEqual(["Work it out", "Problem 1 of 4"]);
  expectOnce(await dotsOf(card)).toBe("0 of 4 answered, 0 right");
  await solve(roundOf(kindOf(id), 2));
  await card.getByText("You solved 4 of 4.").waitFor();
  await card.getByText("so you can go on").waitFor();
});

/** Opens the review on a day, and tells how many questions it has. */
async function dueOn(page: Page, day: number): Promise<string | null> {
  await page.clock.setSystemTime(new Date(2031, 0, day, 9));
  await page.goto(`${site.origin}/index.html#review`);
  await page.reload();
  return page.locator(".problem-dots").getAttribute("aria-label");
}

test("a miss comes back the next day, also after an export and an import, and then waits three days", async () => {
  const { page, card } = await visit(chapter);
  await page.clock.setSystemTime(new Date(2031, 0, 1, 20));
  await answer(card, mistaken);
  await cellOf(page, "ask").getByRole("button", { name: "yes", exact: true }).click();
  await cellOf(page, "ask").getByRole("button", { name: /%/ }).last().click();
  await cellOf(page, "ask").getByText("Two of five are no majority.").waitFor();
  expectOnce(await dueOn(page, 1)).toMatch(/^0 of 0 /);
  await page.getByText("No question is due.").waitFor();
  // The page has stayed open overnight.
  await page.clock.setSystemTime(new Date(2031, 0, 2, 9));
  await page.evaluate("dispatchEvent(new Event('focus'))");
  await page.getByRole("img", { name: /^0 of 2 / }).waitFor();
  expectOnce(await dueOn(page, 2)).toMatch(/^0 of 2 /);
  await page.goto(`${site.origin}/index.html#/`);
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save as a file" }).click(),
  ]);

  const { page: other, card: problem, faults } = await visit("");
  await other.clock.setSystemTime(new Date(2031, 0, 2, 9));
  await other.getByLabel("File of saved work").setInputFiles(await file.path());
  await other.getByRole("link", { name: /Five minutes on return.*2 questions/ }).click();
  await problem.getByRole("button", { name: "Show me how" }).click();
  await problem.getByRole("button", { name: "Next question" }).click();
  await other.getByText("There are five servers. Are two servers enough?").waitFor();
  await other.getByRole("button", { name: "no", exact: true }).click();
  await other.getByRole("button", { name: "Finish" }).click();
  await other.getByText("You got 1 of 2 right.").waitFor();
  await poll(async () => Object.keys((await site.ask("course/practice")) as object).length).toBe(3);
  const [missed, asked] = Object.values((await site.ask("course/practice")) as object).filter(({ given }) => given);
  expect(asked.given).not.toEqual(missed.given);
  expectOnce(await site.ask("course/predictions")).toMatchObject([{ answer: "yes" }]);
  expect([await dueOn(other, 4), await dueOn(other, 5)]).toEqual([
    "0 of 1 answered, 0 right",
    "0 of 2 answered, 0 right",
  ]);
  await press(problem, "Show me how");
  await press(problem, "Next question");
  const prediction = other.getByRole("region", { name: "Prediction" });
  await poll(() => topOf(prediction)).toEqual(["Predict again", "Raft"]);
  expectOnce(await prediction.getByRole("link").count()).toBe(0);
  await press(prediction, "yes");
  await prediction.getByText("You said: yes. The answer is: no. Two of five are no majority.").waitFor();
  expectOnce(await topOf(prediction)).toEqual(["Not quite", "Raft"]);
  await poll(() => prediction.getByRole("link").getAttribute("href")).toMatch(/raft-log.*ask$/);
  await press(prediction, "Finish");
  await other.getByText("You got 0 of 2 right.").waitFor();
  expect(faults).toEqual([]);
});
