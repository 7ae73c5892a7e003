/** A kernel that Jupyter starts builds a stale course first, and knows when that has failed. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { renewBuild } from "../../../app/kernel/fresh-build";

test.each([
  ["built", "fresh", 'fs.writeFileSync(new URL("made", import.meta.url), "")'],
  ["stale", "stale", "process.exit(1)"],
])("the build is %s at the first start, and %s at the second", async (first, second, build) => {
  const root = mkdtempSync(join(tmpdir(), "distlab-fresh-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const isStale = `export const isStale = () => !fs.existsSync(${JSON.stringify(join(root, "app/bin/made"))});`;
  mkdirSync(join(root, "app/bin"), { recursive: true });
  for (const [name, code] of Object.entries({ build: "", distlab: build, setup: isStale }))
    writeFileSync(join(root, `app/bin/${name}.mjs`), `import fs from "node:fs";\n${code}`);
  expect([await renewBuild(root), await renewBuild(root)]).toEqual([first, second]);
});
