/** What a cell gets from `require`, and which versions the kernel reports, without a kernel. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { CellModules } from "../../../app/kernel/runtime/modules";
import { versions } from "../../../app/kernel/versions";

function folderWithModules() {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "distlab-modules-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const compiled = (name: string, data: string) => ({ path: join(root, name).replaceAll("\\", "/"), data });
  const write = (name: string, text: string) => writeFileSync(join(root, name), text);
  return { modules: new CellModules(root, {}), compiled, write };
}

test("an edited JSON file is loaded again, and an unchanged one is not", () => {
  const { modules, write } = folderWithModules();
  for (const name of ["edited.json", "same.json"]) write(name, "[1]");
  const [, same] = ["./edited.json", "./same.json"].map((id) => modules.require(id));
  write("edited.json", "[1, 2]");
  modules.update([]);
  expect(modules.require("./edited.json")).toEqual([1, 2]);
  expect(modules.require("./same.json")).toBe(same);
});

test("a compiled file runs once, and again when a file that it imports has changed", () => {
  const { modules, compiled } = folderWithModules();
  modules.update([compiled("a.js", "exports.n = 1;"), compiled("b.js", 'exports.n = require("./a").n + 1;')]);
  const first = modules.require("./b");
  modules.update([]);
  expect(modules.require("./b")).toBe(first);
  modules.update([compiled("a.js", "exports.n = 5;")]);
  expect([first.n, modules.require("./b").n]).toEqual([2, 6]);
});

test("the kernel has the course's version, and the compiler the installed one", () => {
  const { version, dependencies } = JSON.parse(
    readFileSync(join(import.meta.dirname, "../../../package.json"), "utf8"),
  );
  expect(versions()).toEqual({ kernel: version, typescript: dependencies.typescript });
});
