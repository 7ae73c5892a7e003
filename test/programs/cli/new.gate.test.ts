/** What `distlab new` makes, says and refuses. */
import { readFileSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { write } from "../work/term/teacher";
import { commandLine } from "./fakes";

const course = join(import.meta.dirname, "../../..");

test.each([
  ["npm", "npx distlab", "file"],
  ["pnpm", "pnpm exec distlab", "link"],
])("a project for %s links to this course, and names its next steps", async (manager, distlab, scheme) => {
  const { root, type } = commandLine({ course, environment: { npm_config_user_agent: `${manager}/10.1.0 npm/?` } });
  const name = "work/My 2PC,  again";
  if (manager === "pnpm") write(join(root, name, ".DS_Store"), "");
  const { out } = await type("new", name);
  expect(out.replaceAll(/ +#/g, " #").split("\n")).toEqual([
    `Made ${name}/protocol.ts, with a test and a notebook. Go to that folder, and then:`,
    "",
    `  ${distlab} run protocol.ts # draws one run; --open shows it in the page`,
    `  ${distlab} explore protocol.ts # checks every run within its bounds`,
    `  ${distlab} seeds protocol.ts # checks 1,000 simulated runs`,
    `  ${manager} test # runs protocol.test.ts`,
    "",
    `The tutorial is ${join(course, "docs/tutorial.md")}`,
    "",
  ]);
  const folder = realpathSync(join(root, name));
  const read = (path: string): string => readFileSync(join(folder, path), "utf8");
  const link = `${scheme}:${relative(folder, course)}`;
  expect(JSON.parse(read("package.json"))).toEqual({
    name: "my-2pc-again",
    private: true,
    type: "module",
    scripts: { test: "tsc && distlab run protocol.test.ts" },
    devDependencies: { distlab: link, typescript: `${link}/node_modules/typescript` },
    allowScripts: manager === "npm" ? { [link]: false } : undefined,
  });
  expect(
    ["distlab", ".bin/distlab", ".bin/tsc"].map((path) => realpathSync(join(folder, "node_modules", path))),
  ).toEqual(["lib", "app/bin/distlab.mjs", "node_modules/typescript/bin/tsc"].map((path) => join(course, path)));
  expect(JSON.parse(read("tsconfig.json")).compilerOptions).toMatchObject({
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  });
  expect([read(".gitignore"), read(".distlab/.gitignore")]).toEqual(["node_modules/\n", "*\n!.gitignore\n"]);
});

test.each([
  [["mine"], ""],
  [["mine/a"], ": it holds a"],
  [["mine/a", "mine/b"], ": it holds a and more"],
])("no project is made over %j", async (files, detail) => {
  const { root, type } = commandLine({ course });
  for (const path of files) write(join(root, path), "");
  expect(await type("new", "mine")).toEqual({
    exitCode: 2,
    out: "",
    error: `error: mine already exists and is not an empty folder${detail}\n  Name a folder that is new or empty.\n`,
  });
});
