/** What needs.gate.test.ts and needs.audit.test.ts share. Importing it adds its hooks. */
import type { Page } from "playwright-core";
import { makeCourse } from "../support/course";
import { outputOf } from "../support/harness";
import { useCourse, useNewReader } from "../support/session";

const text = (value: string): unknown => ({ output_type: "stream", name: "stdout", text: `${value}\n` });
/** Cells as their ids and codes, with what they showed when they were last run. */
const chapter = (id: string, cells: Readonly<Record<string, readonly [code: string, shown?: string]>>) => ({
  id,
  distlab: { id },
  cells: Object.entries(cells).map(([name, [source, shown]]) => ({
    id: name,
    source,
    ...(name === "real" && { metadata: { tags: ["processes"] } }),
    ...(shown === undefined ? {} : { outputs: shown === "" ? [] : [text(shown)] }),
  })),
});

const chapters = [
  chapter("01-chain", {
    slow: ['import { join } from "node:path";\nconsole.log("slow");', "slow"],
    a: ["let a = 1;", ""],
    b: ["const b = a + 1;\nconsole.log(b);", "2"],
    c: ['console.log(join("c", String(b)));', "c/2"],
    other: ["console.log(0);", "0"],
  }),
  chapter("03-processes", {
    rule: ["const rule = 1; // ← the repair", ""],
    real: ['import { spawnSync } from "node:child_process";\nconst started = typeof spawnSync;', ""],
    result: ["console.log(rule, started);", "1 function"],
  }),
  chapter("02-state", {
    n: ["let n = 0;"],
    wait: ["await new Promise((resolve) => setTimeout(resolve, 1500));"],
    add: ["n += 1;\nconsole.log(n);"],
  }),
];

useCourse(() => makeCourse(chapters, {}));
useNewReader();

export const shown = async (page: Page, id: string): Promise<string> =>
  ((await outputOf(page, id).textContent()) ?? "").trim();
/** The cells that say that they ran. */
export const ran = async (page: Page): Promise<string[]> => {
  const notes = page.locator("[data-cell]").filter({ has: page.locator(".run-note", { hasText: /^ran/ }) });
  return await notes.evaluateAll((cells) => cells.map((cell) => cell.getAttribute("data-cell") ?? ""));
};
/** What the cells say of results that no longer hold. */
export const marks = async (page: Page): Promise<Record<string, string>> => {
  const cells = page.locator("[data-cell]").filter({ has: page.locator(".outdated") });
  return Object.fromEntries(
    await cells.evaluateAll((all) =>
      all.map((cell) => [cell.getAttribute("data-cell"), cell.querySelector(".outdated")?.textContent]),
    ),
  ) as Record<string, string>;
};
export const changed = (name: string): string => `out of date: a change above may affect ${name}`;
