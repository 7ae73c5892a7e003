/** The least that must work on Windows: a cell that uses the library, and the check of an answer that does. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { WindowsCourse } from "./course";

const cell = `import { explore, twoGenerals } from "distlab";
const { holds } = explore({ protocol: twoGenerals({ acknowledgements: 2 }), faults: { drops: 1 } });
[process.platform, holds].join()`;

/** A notebook with that cell, and what it shows on Windows. */
const notebook = {
  cells: [
    {
      cell_type: "code",
      id: "only",
      metadata: {},
      execution_count: 1,
      source: cell,
      outputs: [
        { output_type: "execute_result", execution_count: 1, metadata: {}, data: { "text/plain": "win32,false" } },
      ],
    },
  ],
  metadata: { kernelspec: { display_name: "TypeScript", language: "typescript", name: "tslab" } },
  nbformat: 4,
  nbformat_minor: 5,
};

export async function expectCellAndCheck(course: WindowsCourse, node: string): Promise<void> {
  writeFileSync(join(course.root, "notebooks/one-cell.ipynb"), JSON.stringify(notebook));
  const ran = await course.distlab(node, "run", "notebooks/one-cell.ipynb", "--check", "--json");
  expect(JSON.parse(ran)).toMatchObject([{ ok: true, cells: 1, failed: 0 }]);

  course.solve("09-sharding/hash-ring");
  const checked = JSON.parse(await course.distlab(node, "check", "09-sharding/hash-ring", "--json")) as {
    readonly score: number;
    readonly maxScore: number;
  };
  expect(checked.score).toBe(checked.maxScore);
  expect(checked.maxScore).toBeGreaterThan(0);
  course.restore();
}
