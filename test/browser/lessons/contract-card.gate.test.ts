/** A reader switches off one of a protocol's rules, and sees what it prevents. */
import { expect, test } from "vitest";
import { makeCourse } from "../support/course";
import { cellOf, newContext, open, scrollTo } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

const chapter = "01-card";
const cells = [
  { id: "title", type: "markdown", source: "# A counter's system model" },
  {
    id: "card",
    source: 'import { contractCard, streamCounter } from "distlab";\n\ncontractCard(streamCounter({ orders: 2 }));',
  },
] as const;

useCourse(() => makeCourse([{ id: chapter, cells }], {}));

test("a rule that is switched off shows the shortest run that goes wrong, and comes back", async () => {
  const context = await newContext(browser, server);
  const { page } = await open(context, server, chapter);
  const card = cellOf(page, "card");
  await scrollTo(card);
  await card.getByRole("button", { name: "Run", exact: true }).click();
  const rule = (name: string) => card.getByRole("group", { name: "Rule switched off" }).getByRole("radio", { name });
  await rule("takes only what follows its offset").click();
  const run = card.getByRole("group", { name: /^Player/ });
  await run.waitFor();
  await expect
    .poll(() => card.getByRole("table").innerText())
    .toMatch(/every order before the offset is counted exactly once\W+breaks/);
  await card.getByRole("button", { name: "What next …" }).waitFor();
  await rule("none").click();
  await run.waitFor({ state: "detached" });
  await context.close();
});
