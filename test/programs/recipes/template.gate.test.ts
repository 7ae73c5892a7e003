/** The project of `distlab new --template postgres` prints what the manual shows, and survives a service that dies. */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commandLine } from "../cli/fakes";
import { useDatabase, withServer } from "./deployment";

const course = join(import.meta.dirname, "../../..");
const databaseUrl = useDatabase();

async function newProject() {
  const { root, type } = commandLine({ course });
  const { out } = await type("new", "mine", "--template", "postgres");
  expect(out).toContain("payments and mails really happen");
  const folder = join(root, "mine");
  const { dependencies, scripts } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  expect(Object.keys(dependencies)).toEqual(["pg"]);
  mkdirSync(join(folder, "node_modules"));
  symlinkSync(join(course, "node_modules/pg"), join(folder, "node_modules/pg"), "junction");
  return {
    edit(file: string, old: RegExp, replacement: string) {
      const path = join(folder, "example", file);
      expect(readFileSync(path, "utf8")).toMatch(old);
      writeFileSync(path, readFileSync(path, "utf8").replace(old, replacement));
    },
    test: (url: string, ...words: string[]) =>
      new Promise<{ hasPassed: boolean; out: string }>((resolve) => {
        const options = { cwd: folder, env: { ...process.env, TEST_DATABASE_URL: url, NO_COLOR: "1" } };
        execFile(process.execPath, [...scripts.test.split(" ").slice(1), ...words], options, (error, stdout) =>
          resolve({ hasPassed: !error, out: stdout }),
        );
      }),
  };
}

test("without a database, the example says how to start one", async () => {
  const project = await newProject();
  expect(await project.test("")).toEqual({ hasPassed: false, out: expect.stringContaining("docker run") });
});

test("the checker loads in a CommonJS project", async () => {
  const project = await newProject();
  project.edit("../package.json", /"module"/, '"commonjs"');
  expect((await project.test("", "checker/index.ts")).hasPassed).toBe(true);
});

test("the example prints what the manual shows", withServer, async () => {
  const { hasPassed, out } = await (await newProject()).test(databaseUrl);
  const page = readFileSync(join(course, "docs/your-service.md"), "utf8");
  const shown = [...page.matchAll(/^```text\n([^]*?)^```/gm)].map(([, text]) => text!);
  expect(shown).toHaveLength(2);
  for (const text of shown) expect(out).toContain(text);
  expect(hasPassed).toBe(true);
});

test("a death is reported once, and hides no bug that needs a broken connection too", withServer, async () => {
  const project = await newProject();
  project.edit("database.ts", /^pool\.on.*/m, "");
  project.edit("webhook.ts", /if \(known.*/, "");
  project.edit("webhook.test.ts", /B: \(url\).*/, "");
  project.edit("webhook.test.ts", /"\/webhook"\)/, '"/webhook"), { seconds: 0 }');
  const { out } = await project.test(databaseUrl, "--test-name-pattern=finds the bug");
  expect(out.match(/^✗.*/gm)).toEqual([
    "✗ A died when its connection broke: Error: Connection terminated unexpectedly",
    "✗ A payment of 500 cents was credited as 1000.",
  ]);
  expect(out).toContain("commit → COMMIT; the connection breaks, and this reply is lost");
});
