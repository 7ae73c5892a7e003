/** A small site in Safari's engine: links, an edit, an error, a check and a reload. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { courseId } from "../../../app/site/formats";
import { makeCourse, type CourseFolder } from "../support/course";
import { SiteServer } from "../support/site-server";
import { openWebKit, type WebKitTab } from "../support/webkit";

const repository = join(import.meta.dirname, "../../..");
const chapters = ["05-two-generals", "06-failure-detection"] as const;
const exercise = `${chapters[0]}/idempotent-receiver`;
const [cell, answer] = ["[data-cell=code]", "[data-exercise]"];

let course: CourseFolder;
let site: SiteServer;
let tab: WebKitTab;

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
  site = new SiteServer(course, false);
  await site.start();
  tab = await openWebKit();
  await tab.goto(`${site.origin}/${chapters[0]}.html`);
  await isOpen(chapters[0]);
});
afterAll(async () => {
  await tab?.close();
  await site?.close();
  course?.remove();
});

const isOpen = (chapter: string): Promise<void> =>
  tab.until(`location.href.includes("${chapter}") && $("html[data-live] ${cell} [contenteditable=true]")`);
const shows = (selector: string, text: string): Promise<void> =>
  tab.until(`$("${selector}").textContent.includes(${JSON.stringify(text)})`);
const press = (selector: string, name: string): Promise<unknown> =>
  tab.evaluate(
    `[...$("${selector}").querySelectorAll("button")].find((one) => one.textContent.trim() === "${name}").click()`,
  );

/** Selects all in an editor, and pastes a text. */
async function write(selector: string, text: string): Promise<void> {
  await tab.until(`($("${selector}").scrollIntoView(), $("${selector} [contenteditable=true]"))`);
  await tab.evaluate(`(() => {
    const [editor, clipboardData] = [$("${selector} .cm-content"), new DataTransfer()];
    clipboardData.setData("text/plain", ${JSON.stringify(text)});
    editor.focus();
    editor.dispatchEvent(new KeyboardEvent("keydown", { key: "a", ctrlKey: true, bubbles: true, cancelable: true }));
    editor.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  })()`);
}

/** Runs code that has the reader's stored `files`, and ends by calling `done`. */
const withStorage = (code: string): string => `new Promise((done) => {
  indexedDB.open("distlab:${courseId}").onsuccess = ({ target }) => {
    const files = target.result.transaction("files", "readwrite").objectStore("files");
    target.result.close();
    ${code}
  };
})`;

async function isStored(text: string): Promise<void> {
  const holdsText = withStorage(
    `files.getAll().onsuccess = ({ target }) => done(JSON.stringify(target.result).includes("${text}"))`,
  );
  await expect.poll(() => tab.evaluate(holdsText), { timeout: 30_000, interval: 300 }).toBe(true);
}

/** A page reads its storage when it gets the focus, so this one is likely to be left in the middle of a transaction. */
async function followLinks(count: number): Promise<void> {
  for (let link = 1; link <= count; link++) {
    await tab.evaluate(`void [
      setInterval(() => dispatchEvent(new Event("focus")), 1),
      setTimeout(() => location.assign($("[data-cell=title] p a").href), 300),
    ]`);
    await isOpen(chapters[link % 2]!);
    await write(cell, `// link ${link} of ${count}`);
    await isStored(`link ${link} of ${count}`);
  }
}

test("links are followed, an error has its line, an answer is checked, and a reload keeps all", async () => {
  await followLinks(2);
  await write(cell, "const rows: number[][] = [];\nfunction corner() {\n  return rows[0]![1];\n}\ncorner();");
  await press(cell, "Run");
  await shows(`${cell} .outputs`, "TypeError");
  const error = await tab.evaluate(`$("${cell} .outputs").textContent`);
  expect(error).toContain("evaluating 'rows[0][1]'");
  expect(error).toMatch(/> 3 \| +return rows.*at corner \(.*3:\d+/s);

  await write(answer, `${readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8")}// my answer`);
  await press(answer, "Check");
  await tab.until(`$("${answer} .points.is-full")`);
  await isStored("function corner");
  await tab.reload();
  await shows(cell, "function corner");
  await tab.until(`($("[data-cell=check]").scrollIntoView(), $("${answer} .points.is-full"))`);
  await isStored("// my answer");
});

test("none of ten links freezes the storage", { tags: "release" }, () => followLinks(10));

test("a save that does not end says so, until it does", { tags: "release" }, async () => {
  await tab.evaluate(
    withStorage("const hold = () => window.isReleased || (files.count().onsuccess = hold); hold(); done();"),
  );
  await write(cell, "// held up");
  await shows(".stalled-storage", "Your work is not being saved");
  await shows("[data-save]", "Not saved");
  await tab.evaluate("window.isReleased = true");
  await tab.until(`$("[data-save=saved]") && !$(".stalled-storage")`);
  await isStored("held up");
});
