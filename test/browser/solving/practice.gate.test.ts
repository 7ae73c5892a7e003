/** Generated problems in the page, on a site: a round, its link, presenting it, and the review with a moved clock. */
import { expect, onTestFinished, test } from "vitest";
import { fragmentOf } from "../../../lib/course/problems/link";
import { kindOf, mark, roundOf } from "../../../lib/course/problems/problem";
import { makeCourse } from "../support/course";
import { open, poll, TestServer } from "../support/harness";
import { answer, cells, chapter, course, id, mistaken, press, round, site, topOf, visit } from "./practice";
const rightOf = (index: number) => mark(round[index]!, []).right;

test("a round is answered by mouse and keys, explained with its run, goes on after a reload, and ends", async () => {
  const server = new TestServer(course, false);
  await server.start();
  try {
    const { page, card, faults } = await visit(chapter, {}, server);
    await answer(card, mistaken);
    await card.getByText(mark(round[0]!, mistaken).hint!).waitFor();
    await card.getByRole("button", { name: `Explain ${rightOf(0)[0]}` }).click();
    await card.getByText(`If ${rightOf(0)[0]} times out first`).waitFor();
    await card.getByRole("button", { name: "Play the run" }).click();
    await card.getByRole("group", { name: /^Player/ }).waitFor();
    await poll(() => server.ask("course/practice")).toMatchObject([{ id, given: round[0]!.given, isRight: false }]);
    await page.reload();
    await card.getByText("Problem 2 of 4").waitFor();
    await card.getByRole("checkbox").first().focus();
    for (const index of [1, 2, 3]) {
      for (const key of [...rightOf(index).map((choice) => choice[0]!), "Enter", "Enter"])
        await page.keyboard.press(key);
    }
    await card.getByText("You solved 3 of 4.").waitFor();
    expect(faults).toEqual([]);
  } finally {
    await server.close();
  }
});

test("an answer that is given while the server is down is sent when it is back, also after a reload", async () => {
  const own = makeCourse([{ id: chapter, distlab: { id: chapter, title: "Raft" }, cells }], {});
  const server = new TestServer(own, false);
  onTestFinished(async () => void (await server.close(), own.remove()));
  await server.start();
  const { page, card } = await visit(chapter, {}, server);
  await card.getByText("Problem 1 of 4").waitFor();
  const answerWhileDown = async (index: number): Promise<void> => {
    await server.kill();
    await answer(card, rightOf(index));
    await poll(() => page.evaluate("JSON.stringify(localStorage)")).toContain("isRight");
  };
  await answerWhileDown(0);
  await server.start();
  await poll(() => server.ask("course/practice")).toMatchObject([{ id, isRight: true }]);
  await poll(() => page.evaluate("JSON.stringify(localStorage)")).not.toContain("isRight");
  await card.getByRole("button", { name: "Next problem" }).click();
  await answerWhileDown(1);
  const address = page.url();
  await page.goto("about:blank");
  await server.start();
  await page.goto(address);
  await poll(() => server.ask("course/practice")).toHaveLength(2);
});

test("each choice is marked right, wrong or missed, and a problem with one answer takes one tick", async () => {
  const { page, card } = await visit("");
  const logs = { A: [1, 1, 2, 2, 2, 4], B: [1, 1, 2, 2, 2], C: [1, 1, 2], D: [1, 1, 3], E: [1] };
  await page.goto(`${site.origin}/index.html#${fragmentOf({ kind: id, given: { logs, down: ["E"] } })}`);
  await answer(card, []);
  await card.getByText("Choose every server that can win first.").waitFor();
  await answer(card, ["C", "B", "A", "C"]);
  await poll(() => topOf(card)).toEqual(["Not quite", "Who can become the next leader? You said A and B."]);
  await poll(() => card.locator(".problem-title").textContent()).toBe("A and D can win. B cannot win.");
  await poll(() =>
    card.locator(".problem-choice").evaluateAll((all) => all.map((one) => one.getAttribute("aria-label"))),
  ).toEqual(["A, right", "B, wrong", "C", "D, missed", "none of these"].map((text) => `Explain ${text}`));
  await poll(() => card.locator(".problem-tabs button").allTextContents()).toEqual(["How D wins", "Why B loses"]);
  await poll(() => card.getByRole("button", { pressed: true }).textContent()).toBe("How D wins");
  await poll(() => card.getByText("Read the rule again").getAttribute("href")).toMatch(
    /raft-log.*who-may-become-leader$/,
  );
  await press(card, "Why B loses");
  await card.getByText("B gets at most 2 of 5 votes").waitFor();
  await press(card, "Another like this");
  await poll(() => topOf(card)).toEqual(["Work it out", "Raft"]);

  const clock = roundOf(kindOf("07-clocks/timestamps"), 1)[0]!;
  const [right] = mark(clock, []).right;
  const wrong = kindOf(clock.kind)
    .choices(clock.given)
    .find((choice) => choice !== right);
  await page.goto(`${site.origin}/index.html#${fragmentOf(clock)}`);
  await card.getByRole("radio", { name: wrong! }).click();
  await card.getByRole("radio", { name: right! }).click();
  await press(card, "Check");
  await card.getByText("Right", { exact: true }).waitFor();
});

test("on a phone a link's problem is answered by touch, and a damaged link is refused", async () => {
  const { page, card } = await visit("", { viewport: { width: 390, height: 800 }, isMobile: true, hasTouch: true });
  const address = `${site.origin}/index.html#${fragmentOf(round[2]!)}`;
  await page.goto(address);
  for (const name of rightOf(2)) await card.getByRole("checkbox", { name, exact: true }).tap();
  await card.getByRole("button", { name: "Check" }).tap();
  await card.getByText("Right", { exact: true }).waitFor();
  await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  await page.goto(address.slice(0, -9));
  await page.getByText("This link cannot be opened: it is incomplete or damaged.").waitFor();
});

test("on a phone a seat is explained by two runs, and “none of these” excludes the other choices", async () => {
  const { page, card, faults } = await visit("", { viewport: { width: 390, height: 800 } });
  const given = { scene: "in-doubt", claims: ["cCommit", "cAbort", "split"] };
  await page.goto(
    `${site.origin}/index.html#${fragmentOf({ kind: "17-two-and-three-phase-commit/you-are-in-a-commit", given })}`,
  );
  await answer(card, ["C has decided to commit", "none of these", "C has decided to abort"]);
  await card.getByText("Did you take silence for an abort?").waitFor();
  await card.getByText("Not so, but you see the same", { exact: true }).waitFor();
  await card.getByRole("button", { name: "Play the run" }).click();
  await card.getByRole("group", { name: /^Player/ }).waitFor();
  await poll(() => page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  expect(faults).toEqual([]);
});

test("a presented problem counts hands, and is not saved as the teacher's answer", async () => {
  const { page, card } = await visit(chapter);
  await page.goto(`${site.origin}/${chapter}.html?present#cell-round`);
  await card.getByRole("button", { name: `Add a hand to: ${rightOf(0)[0]}` }).click();
  await card.getByRole("button", { name: "Show the result" }).click();
  await poll(() => card.locator(".hands .is-right").count()).toBe(rightOf(0).length);
  await poll(() => card.locator(".hands .is-right input").first().inputValue()).toBe("1");
  await page.goto(`${site.origin}/${chapter}.html`);
  await card.getByText("Problem 1 of 4").waitFor();
});

test("the first page and the search lead to the problems", async () => {
  const { page, card } = await visit("");
  await page.getByRole("link", { name: /^Problems/ }).click();
  await page.locator(".problem-list a").click();
  await card.waitFor();
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("combobox", { name: /^Search/ }).fill("practise");
  await poll(() => page.getByRole("option").first().getAttribute("data-kind")).toBe("problems");
});

test("a problem that is answered in two tabs counts once", async () => {
  const { page, context, card } = await visit(chapter);
  const { page: second } = await open(context, site, chapter);
  const cards = [card, second.getByRole("region", { name: "Problem" })];
  // A round loads after its page. One that loads after the first answer rightly begins at the second problem.
  for (const one of cards) await one.getByText("Problem 1 of 4").waitFor();
  for (const one of cards) await answer(one, rightOf(0));
  await poll(async () => Object.keys((await site.ask("course/practice")) as object)).toHaveLength(2);
  await page.reload();
  await poll(() => card.innerText()).toMatch(/Problem 2 of 4/i);
});
