/** The type check of a protocol of one's own, in JavaScript and in projects with other options. */
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { misspelt, project, refusalOf, template, type, typeWith } from "./own-project";

test("explore only prints the errors of untyped code", () => {
  const untyped = template
    .replace("World<State>", "World")
    .replace("isLeader(world.state(node))", "world.state(node)?.votes.length > 1");
  expect(typeWith(untyped, "explore")).toMatchObject({ status: 0, stderr: expect.stringMatching(/^TypeScript says/) });
});

test("a JavaScript file needs types or --no-types, unless it states no claim of its own", () => {
  const exploring = (options: string, flags = "") => {
    const text = `import * as lib from "distlab";\nexport default { protocol: lib.changRoberts({ members: 2 }), ${options} };`;
    writeFileSync(join(project, "mine.js"), text);
    return type(`explore mine.js${flags}`);
  };
  const claim = 'properties: [lib.always("no leader", (world) => !world.state("A").leadr)]';
  expect(exploring(claim)).toMatchObject({ status: 1, stderr: expect.stringMatching(/mine\.js:2: .*in TypeScript/) });
  expect(exploring(claim, " --no-types").status).toBe(0);
  expect(exploring("")).toMatchObject({ status: 0, stderr: "" });
});

test.each([{}, { target: "es2025", lib: ["es2025"] }])(
  "explore invents no error from the options %j",
  async (options) => {
    const folder = join(project, "newer");
    mkdirSync(folder);
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const compilerOptions = { strict: true, skipLibCheck: true, types: [], ...options };
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
    const source = misspelt.replace(/^.*/, "").replace("basename(process.cwd())", 'String(["a"].includes("a"))');
    writeFileSync(join(folder, "mine.ts"), source);
    expect(await refusalOf("newer/mine.ts")).toMatch(
      /^error: .*\n {2}newer.mine\.ts:11: Property 'trem'.*\n.*--no-types.*\n$/,
    );
  },
);

test("explore judges a referenced project by that project's options", async () => {
  const options = {
    composite: true,
    module: "esnext",
    moduleResolution: "bundler",
    skipLibCheck: true,
    types: [],
  };
  const files = {
    "core/tsconfig.json": JSON.stringify({ compilerOptions: { ...options, strict: false } }),
    "core/twice.ts": "export const twice = (n) => 2 * n;",
    "app/tsconfig.json": JSON.stringify({
      compilerOptions: { ...options, target: "es2022", strict: true },
      references: [{ path: "../core" }],
    }),
    "app/mine.ts": misspelt
      .replace(/^.*/, 'import { twice } from "../core/twice";')
      .replace("basename(process.cwd())", "String(twice(1))"),
  };
  for (const folder of ["core", "app"]) {
    mkdirSync(join(project, folder));
    onTestFinished(() => rmSync(join(project, folder), { recursive: true }));
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  expect(await refusalOf("app/mine.ts")).toMatch(
    /^error: .*\n {2}app.mine\.ts:11: Property 'trem'.*\n.*--no-types.*\n$/,
  );
});
