/** What webkit.gate.test.ts and webkit.audit.test.ts share. Importing it adds its hooks. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect } from "vitest";
import { courseId } from "../../../app/site/formats";
import { makeCourse, type CourseFolder } from "../support/course";
import { SiteServer } from "../support/site-server";
import { Tab } from "../support/tab";
import { waitLimitMs } from "../support/idle";

export const repository = join(import.meta.dirname, "../../..");
const chapters = ["05-two-generals", "06-failure-detection"] as const;
export const exercise = `${chapters[0]}/idempotent-receiver`;
export const [cell, answer] = ["[data-cell=code]", "[data-exercise]"];

let course: CourseFolder;
let site: SiteServer;
export let tab: Tab;

beforeAll(async () => {
  const check = { id: "check", source: `import { check } from "distlab";\nawait check("${exercise}");` };
  const sources = chapters.map((id, index) => ({
    id,
    distlab: { title: id, exercises: index === 0 ? [exercise] : [] },
    cells: [
      {
        id: "title",
        type: "markdown" as const,
        source: `# ${id}\n\n[The other chapter](${chapters[1 - index]}.ipynb)`,
      },
      { id: "code", source: "1 + 1;" },
      ...(index === 0 ? [check] : []),
    ],
  }));
  course = makeCourse(sources, { [exercise]: readFileSync(join(repository, `test/exercises/${exercise}.ts`), "utf8") });
  for (const path of [`test/exercises/${exercise}.checks.ts`, `solutions/${exercise}.ts`])
    cpSync(join(repository, path), join(course.path, path));
  tab = await Tab.create("WebKit");
  site = new SiteServer(course, false, tab.withRemote);
  await site.start();
  await tab.start(`${site.origin}/${chapters[0]}.html`);
  await isOpen(chapters[0]);
});
afterAll(async () => {
  await tab?.close();
  await site?.close();
  course?.remove();
});

const isOpen = (chapter: string): Promise<void> =>
  tab.until(`location.href.includes("${chapter}") && $("html[data-live] ${cell} [contenteditable=true]")`);

/** Runs code that has the reader's stored `files`, and ends by calling `done`. */
export const withStorage = (code: string): string => `new Promise((done) => {
  indexedDB.open("distlab:${courseId}").onsuccess = ({ target }) => {
    const files = target.result.transaction("files", "readwrite").objectStore("files");
    target.result.close();
    ${code}
  };
})`;

export async function isStored(text: string): Promise<void> {
  const holdsText = withStorage(
    `files.getAll().onsuccess = ({ target }) => done(JSON.stringify(target.result).includes("${text}"))`,
  );
  await expect.poll(() => tab.evaluate(holdsText), { timeout: waitLimitMs, interval: 300 }).toBe(true);
}

/** A page reads its storage when it gets the focus, so this one is likely to be left in the middle of a transaction. */
export async function followLinks(count: number): Promise<void> {
  for (let link = 1; link <= count; link++) {
    await tab.navigate(`[
      setInterval(() => dispatchEvent(new Event("focus")), 1),
      setTimeout(() => location.assign($("[data-cell=title] p a").href), 300),
    ]`);
    await isOpen(chapters[link % 2]!);
    await tab.write(cell, `// link ${link} of ${count}`);
    await isStored(`link ${link} of ${count}`);
  }
}
