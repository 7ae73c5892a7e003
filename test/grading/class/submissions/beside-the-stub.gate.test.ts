/** A notebook that keeps the stub's definitions, and fills them from other code, earns its points. */
import { readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { gradeBatch } from "../../../../app/classroom/batch";
import { handedIn, id as taggedId, notebookOf, root } from "./class";

const id = "14-raft-election/two-leaders";
const stub = readFileSync(join(root, `test/exercises/${id}.ts`), "utf8");
const [, moves] = /= (\[[^]*\]);/.exec(readFileSync(join(root, `solutions/${id}.ts`), "utf8"))!;
const stubWith = (code: string): string => notebookOf(stub + code).replace(`["${taggedId}"]`, `["${id}"]`);

test("alone, or beside a newer stub in a file or a notebook", async () => {
  const right = stubWith(`const search = () => schedule.push(...(${moves} as Move[]));\nconst found = search();`);
  const idle = stubWith("const unused = 1;");
  const newer = { "bob/two-leaders.ts": stub, "cy/b.ipynb": idle, "dan/b.ipynb": idle };
  const folder = handedIn({ "ann/a.ipynb": right, "bob/a.ipynb": right, "cy/a.ipynb": right, ...newer });
  for (const path of Object.keys(newer)) utimesSync(join(folder, path), 1_800_000_000, 1_800_000_000);
  const { results } = await gradeBatch({
    root,
    paths: [folder],
    out: handedIn({}),
    exercises: [id],
    jobs: 1,
    allowWeakSandbox: true,
  });
  expect(results.map(({ exercises: [result] }) => [result!.passed, result!.untouched === true])).toEqual([
    [true, false],
    [true, false],
    [true, false],
    [false, true],
  ]);
});
