/** Which imports Run adds, and what completes before any cell has run. The kernel's own compiler answers. */
// @vitest-environment-options { "ownProcess": "cell-help" }
import { afterAll, beforeAll, expect, test } from "vitest";
import { Compiler } from "../../../app/kernel/compiler/compiler";
import { nodeCompilerDependencies } from "../../../app/kernel/compiler/tslab";
import type { CellDraft } from "../../../app/kernel/protocol/comm-requests";
import { emptyCell, type Cell } from "../../../app/notebook/notebook";
import { completeBelow, withMissingImports } from "../../../app/page/editor/cell-help";

let compiler: Compiler;
beforeAll(() => {
  compiler = new Compiler(process.cwd(), nodeCompilerDependencies());
});
afterAll(() => compiler.close());

const kernel = {
  ask: async (_target: string, draft: object) => ({ found: compiler.diagnose(draft as CellDraft, "") }),
  async complete(code: string, position: number) {
    const { candidates, start, end } = compiler.complete(code, "", position);
    return { matches: candidates, from: start, to: end, types: [] };
  },
};
const blank = emptyCell({ cells: [], metadata: {}, formatMinor: 5 }, "code");
const cellOf = (source: string): Cell => ({ ...blank, source });

test.each([
  ["[sweep(), sweep(), chart.line];", "", "sweep, chart"],
  ["let run: Run;", 'import type { Run } from "distlab";', "type Run"],
  ["sweep();", 'import { chart, sweep } from "distlab";', "sweep"],
  ["[sweep(), table()];", "const table = 1;", "sweep"],
])("%j, with another cell %j, gets the import of %s", async (code, other, names) => {
  const repaired = await withMissingImports(kernel, cellOf(code), [cellOf(other)]);
  expect(repaired).toBe(`import { ${names} } from "distlab";\n\n${code}`);
});

test.each([
  ["sweeep;", ""],
  ["sweep();", "function sweep() {}"],
  ["sweep();", 'import { sweep } from "./own";'],
  ["sweep();", 'import { chart as sweep } from "distlab";'],
])("%j, with another cell %j, gets no import", async (code, other) => {
  expect(await withMissingImports(kernel, cellOf(code), [cellOf(other)])).toBeNull();
});

test.each<Cell["metadata"]>([{ tags: ["07-clocks/lamport"] }, { nbgrader: { solution: true } }])(
  "an answer, marked by %j, gets no import",
  async (metadata) => {
    expect(await withMissingImports(kernel, { ...cellOf("sweep();"), metadata }, [])).toBeNull();
  },
);

const above = [
  'import { raftElection, simulate } from "distlab";\nconst protocol = raftElection();',
  "export const election = simulate({ protocol });",
  "const unfinished = [1, ",
  'const protocol = await Promise.resolve("another");',
].map(cellOf);

test.each([
  ["elec", "election"],
  ["election.", "trace"],
  ["election.states.A.cur", "currentTerm"],
  ["protocol.", "toUpperCase"],
  ["chart.", "line"],
  ['import * as os from "node:os";\nos.', "tmpdir"],
])("%j completes to %s below cells that have not run", async (code, name) => {
  expect((await completeBelow(kernel, above, code, code.length))?.matches).toContain(name);
});

test("a completion's range is in the cell's own code", async () => {
  expect(await completeBelow(kernel, above, "election.tra + 1", 12)).toMatchObject({ from: 9, to: 12 });
});
