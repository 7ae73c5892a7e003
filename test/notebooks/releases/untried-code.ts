/**
 * Runs what is new in another version of a chapter. Most of its cells are today's, after today's cells, and
 * `runs/committed-outputs.gate.test.ts` runs those.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { homeVariable } from "../../../app/course/folders";
import { courseRoot } from "../../../app/course/paths";
import { emptyKernelValues, planOf, snapshots, type CellCode } from "../../../app/notebook/dependencies/analysis";
import { fingerprintOf } from "../../../app/notebook/fingerprint";
import { readNotebook, type Cell } from "../../../app/notebook/notebook";
import { codeCellsOf } from "../../../app/page/model/cell-code";
import { withCurrentOptionNames } from "../../../app/page/model/migrations/option-names";
import { startSharingKernel } from "../../support/shared-compiler";

/** The code cells after the changelog's upgrade step for a service's options, with their controls unmoved. */
export const codeOf = (cells: readonly Cell[]): readonly CellCode[] =>
  codeCellsOf({
    cells: cells.map((cell) => ({ ...cell, source: withCurrentOptionNames(cell.source), outputs: [] })),
    metadata: {},
    formatMinor: 5,
  });

export function todaysCodeOf(chapter: string): readonly CellCode[] {
  const text = readFileSync(join(courseRoot(), "notebooks", `${chapter}.ipynb`), "utf8");
  return codeOf(readNotebook(JSON.parse(text)).cells);
}

/** For each cell's id, a hash of its code without comments, and of all cells whose names it uses, even indirectly. */
function ancestriesOf(cells: readonly CellCode[]): ReadonlyMap<string, string> {
  const ancestries = new Map<string, string>();
  for (const [id, { fingerprint, inputs, names }] of snapshots(cells)) {
    const origins = [...inputs, ...names].map(
      ([name, { cell, importStatement }]) => `${name} ${importStatement ?? ancestries.get(cell)}`,
    );
    ancestries.set(id, fingerprintOf([fingerprint, ...origins.toSorted()].join("\n")));
  }
  return ancestries;
}

/** The cells whose code and ancestry none of the `tried` notebooks has, after the imports and cells that they need. */
export function untriedCode(cells: readonly CellCode[], ...tried: (readonly CellCode[])[]): readonly CellCode[] {
  const known = new Set(tried.flatMap((notebook) => [...ancestriesOf(notebook).values()]));
  const untriedIds = [...ancestriesOf(cells)].flatMap(([id, ancestry]) => (known.has(ancestry) ? [] : id));
  const plan = planOf(cells, emptyKernelValues, untriedIds);
  const imports = plan.imports === "" ? [] : [{ id: "the imports", source: plan.imports }];
  return [...imports, ...cells.filter(({ id }) => plan.cells.includes(id))];
}

export interface Failure {
  readonly id: string;
  readonly error: unknown;
}

/** Runs all cells in a new kernel. @param learner the folder for what the cells save */
export async function failuresIn(cells: readonly CellCode[], learner: string): Promise<readonly Failure[]> {
  if (cells.length === 0) return [];
  const kernel = await startSharingKernel({ env: { [homeVariable]: learner } });
  const failures: Failure[] = [];
  try {
    for (const { id, source } of cells) {
      const { status, outputs } = await kernel.execute(source);
      if (status !== "ok") failures.push({ id, error: outputs.at(-1) });
    }
  } finally {
    await kernel.shutdown();
  }
  return failures;
}
