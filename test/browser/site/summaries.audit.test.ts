/** A site has the page of all summaries. Without solutions, no file of it has the code that answers an exercise. */
import { readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { onTestFinished, test } from "vitest";
import { writeSite } from "../../../app/cli/site/write";
import { Writer } from "../../../app/cli/terminal";
import { readPublication } from "../../../app/course/read-publication";
import { makeCourse } from "../support/course";
import { expectOnce, launch, poll } from "../support/harness";
import { serveFolder } from "../support/static-server";

test("an answer leaves every file of a site that is written again without solutions", async () => {
  const cells = [
    { id: "title", type: "markdown", source: "# Locks" },
    { id: "summary", type: "markdown", source: "## Summary\n\nA lock needs a lease." },
    {
      id: "summary-code",
      source: "const theWholeAnswer = 42;",
      metadata: { distlab: { answers: ["01-locks/lease"] } },
    },
    { id: "exercises", type: "markdown", source: "## Exercises\n\nWrite a lease." },
  ] as const;
  const course = makeCourse([{ id: "01-locks", distlab: { id: "01-locks" }, cells }], {});
  onTestFinished(() => course.remove());
  for (const name of ["app", "lib", "package.json"].filter((one) => !readdirSync(course.path).includes(one)))
    symlinkSync(join(import.meta.dirname, "../../..", name), join(course.path, name));
  const out = join(course.path, "site");
  const revealing = async (solutions: boolean): Promise<readonly string[]> => {
    const publication = readPublication(course.path, solutions ? { solutions: "all" } : {});
    await writeSite({ out, publication }, { root: course.path, cwd: out, out: new Writer({ write: () => true }, {}) });
    return readdirSync(out, { recursive: true, withFileTypes: true })
      .filter((file) => file.isFile() && readFileSync(join(file.parentPath, file.name)).includes("theWholeAnswer"))
      .map(({ name }) => name.replace(/-\w{10}\./, "."))
      .toSorted();
  };
  expectOnce(await revealing(true)).toEqual([
    "01-locks-cells.json",
    "01-locks.html",
    "01-locks.json",
    "summaries.json",
  ]);
  expectOnce(await revealing(false)).toEqual([]);

  const [browser, server] = await Promise.all([launch(), serveFolder(out, "/course/")]);
  onTestFinished(async () => void (await Promise.all([browser.close(), server.close()])));
  const page = await browser.newPage({ serviceWorkers: "block" });
  await page.goto(`${server.address}index.html#summaries`);
  await poll(() => page.locator(".summaries > section").innerText()).toMatch(
    /^01 · Locks\s+A lock needs a lease\.\s*$/,
  );
});
