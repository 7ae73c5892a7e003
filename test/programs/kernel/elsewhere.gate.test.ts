/** A learner's notebooks are in a folder that has no packages, or whose packages npm, pnpm or yarn has arranged. */
import { copyFileSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { useKernel, valueText } from "./support";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "distlab-elsewhere-")));
// Another package of the name, such as a library of an older course, is not what the cells of this one mean.
const other = join(folder, "node_modules/distlab");
mkdirSync(other, { recursive: true });
writeFileSync(join(other, "index.js"), "exports.simulate = 1;");
writeFileSync(join(other, "index.d.ts"), "export declare const simulate: 1;");
const id = "05-two-generals/idempotent-receiver";
mkdirSync(join(folder, "exercises/05-two-generals"), { recursive: true });
copyFileSync(join(import.meta.dirname, "../../../solutions", `${id}.ts`), join(folder, "exercises", `${id}.ts`));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const kernel = useKernel({ cwd: folder });

test("a cell finds the course's library and its types, and Node's, from any folder", async () => {
  const code = `
import { simulate, twoGenerals } from "distlab";
const run = simulate({ protocol: twoGenerals({ acknowledgements: 1 }), seed: 1 });
const nodes: number = run.nodes.length;
nodes + " " + process.cwd();`;
  expect(valueText(await kernel().execute(code))).toBe(`2 ${folder}`);
});

test("what a cell infers of the library's types holds in later cells", async () => {
  const next = await kernel().execute("run.nodes.join()");
  expect(valueText(next)).toBe("A,B");
});

test("a cell checks the answer in the learner's folder", async () => {
  const result = await kernel().execute(`import { check } from "distlab";\nawait check("${id}");`);
  expect(JSON.stringify(result.outputs)).toContain("11 of 11 points");
});
