/** What search-and-restore.gate.test.ts and search-and-restore.audit.test.ts share. Importing it adds its hooks. */
import type { BrowserContext, Page } from "playwright-core";
import { afterEach } from "vitest";
import { makeCourse } from "../support/course";
import { newContext, open } from "../support/harness";
import { browser, server, useCourse } from "../support/session";

export const chapter = "05-two-generals";
const contexts: BrowserContext[] = [];

useCourse(() => {
  const long = "Some words of a story.\n\n".repeat(60);
  const text = (id: string, source: string) => ({ id, type: "markdown" as const, source });
  const cells = [
    text("title", "# Two generals"),
    text("one", `## One row\n\n${long}`),
    { id: "first", source: "const first = 1;" },
    text("two", `## Two rows\n\n${long}Such a call is **idempotent**.\n\n${long}`),
    { id: "second", source: "const second = 2;" },
    { id: "third", source: "console.log(3);", outputs: [{ output_type: "stream", name: "stdout", text: "3\n" }] },
  ];
  return makeCourse([{ id: chapter, distlab: { id: chapter, title: "Two generals" }, cells }], {});
});
afterEach(async () => {
  await Promise.all(contexts.splice(0).map((context) => context.close()));
});

export async function page(at: string, options = {}): Promise<Page> {
  const context = await newContext(browser, server, options);
  contexts.push(context);
  return (await open(context, server, at)).page;
}
