/** The library by itself, installed into an empty folder: its entry points, its types and its optional packages. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { installedLibrary } from "./installed-library";
import { repository, run } from "./support";

const { top, project, tarball, node } = installedLibrary();

test("every way in leads to one instance", () => {
  const code = `
    import { createRequire } from "node:module";
    import * as whole from "distlab";
    import * as core from "distlab/core";
    import * as protocols from "distlab/protocols";
    const require = createRequire(import.meta.url);
    const parts = [core, protocols, require("distlab/core")];
    const named = parts.flatMap((part) => Object.entries(part)).filter(([name]) => !["default", "module.exports"].includes(name));
    console.log(named.length > 100, named.filter(([name, value]) => whole[name] !== value).map(([name]) => name));`;
  expect(node("instance.mjs", code)).toBe("true []");
});

test("a chart and a player say which packages they need", () => {
  const code = `
    const { chart, player, simulate, twoGenerals } = require("distlab");
    const drawings = [() => chart.line([{ x: 1, y: 2 }], { x: "x", y: "y" }), () => player(simulate({ protocol: twoGenerals({ acknowledgements: 1 }) }))];
    for (const drawing of drawings) try { drawing().toMimeBundle(); } catch (error) { console.log(error.message); }`;
  expect(node("drawings.cjs", code).split("\n")).toEqual([
    "the package vega is not installed; the picture of a chart needs it: npm install vega vega-lite",
    "the package esbuild is not installed; a player needs it: npm install esbuild",
  ]);
});

test.each([
  ["vega@5", "vega-lite@5", "vega-interpreter@1"],
  ["vega@6", "vega-lite@6", "vega-interpreter@2"],
])("with %s installed, it draws charts as the course does", (...packages) => {
  const code = `
    const { chart, show } = require("distlab");
    const values = [{ x: 1, y: 2 }, { x: 2, y: 3 }];
    console.log(chart.line(values, { x: "x", y: "y" }).toSvg());
    show({ data: { values }, mark: "bar", encoding: { x: { field: "x" } } });`;
  run(project, "npm", "uninstall", "--no-audit", "--no-fund", "vega", "vega-lite", "vega-interpreter");
  run(project, "npm", "install", "--no-audit", "--no-fund", ...packages);
  expect(node("chart.cjs", code)).toBe(run(repository, process.execPath, "--input-type=commonjs", "-e", code).trim());
});

test("the three import paths have types, also for a compiler that ignores `exports`", () => {
  const imports = [
    '{ explore } from "distlab"',
    '{ simulate } from "distlab/core"',
    '{ raft } from "distlab/protocols"',
  ];
  writeFileSync(
    join(project, "paths.ts"),
    `${imports.map((names) => `import ${names};\n`).join("")}export const all: Function[] = [explore, simulate, raft];`,
  );
  const tsc = join(repository, "node_modules/typescript/bin/tsc");
  const flags = "--noEmit --strict --skipLibCheck --target es2022 --moduleResolution node10 --ignoreDeprecations 6.0";
  expect(run(project, process.execPath, tsc, ...flags.split(" "), "paths.ts")).toBe("");
});

test("publint and attw find nothing", () => {
  const tool = (name: string, ...args: string[]): string =>
    run(top, "npm", "exec", "--yes", "--package", name, "--", ...args);
  expect(tool("publint@0.3", "publint", "run", tarball(), "--strict")).toContain("All good");
  const entries = ["--entrypoints", ".", "./core", "./protocols"];
  expect(tool("@arethetypeswrong/cli@0.18", "attw", tarball(), ...entries)).toContain("No problems found");
});
