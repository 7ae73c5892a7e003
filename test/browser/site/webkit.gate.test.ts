/** A small site in Safari's engine: links, an edit, an error, a check and a reload. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { answer, cell, exercise, followLinks, isStored, repository, tab } from "./webkit";

test("links are followed, an error has its line, an answer is checked, and a reload keeps all", async () => {
  await followLinks(2);
  await tab.write(cell, "const rows: number[][] = [];\nfunction corner() {\n  return rows[0]![1];\n}\ncorner();");
  await tab.press(cell, "Run");
  await tab.shows(`${cell} .outputs`, "TypeError");
  const error = await tab.evaluate(`$("${cell} .outputs").textContent`);
  expect(error).toContain("evaluating 'rows[0][1]'");
  expect(error).toMatch(/> 3 \| +return rows.*at corner \(.*3:\d+/s);

  await tab.write(answer, `${readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8")}// my answer`);
  await tab.press(answer, "Check");
  await tab.until(`$("${answer} .points.is-full")`);
  await isStored("function corner");
  await tab.navigate("location.reload()");
  await tab.shows(cell, "function corner");
  await tab.until(`($("[data-cell=check]").scrollIntoView(), $("${answer} .points.is-full"))`);
  await isStored("// my answer");
});
