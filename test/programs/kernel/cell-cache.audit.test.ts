/** `distlab run` uses no cached cell after a file that the cell depends on has changed. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { newFolder, root } from "./cache-folders";
import { copy, first, run, second } from "./cached-runs";

test("reports the type error in a cached cell after a type of the library has changed", () => {
  const path = join(copy, "lib/dist/sim/random.d.ts");
  const types = readFileSync(path, "utf8");
  onTestFinished(() => writeFileSync(path, types));
  writeFileSync(path, types.replace(/function createRandom\([^,]+/, "function createRandom(seed: symbol"));
  expect(run(copy, [first, second])).toContain("not assignable to parameter of type 'symbol'");
});

test("sees an edit of an imported file, also if a cached cell has left the folder before the compiler loads", () => {
  const folder = newFolder();
  const cells = ['process.chdir("..");', 'import { word } from "./mine";', 'throw new Error("word: " + word);'];
  for (const word of ["old", "new"]) {
    writeFileSync(join(folder, "mine.ts"), `export const word: string = "${word}";`);
    expect(run(root, cells, folder)).toContain(`word: ${word}`);
  }
});
