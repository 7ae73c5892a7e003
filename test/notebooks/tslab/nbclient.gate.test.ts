/** The course's kernel under nbclient, with which Jupyter's tools execute a notebook. */
import { expect, test } from "vitest";
import { useJupyter } from "../../programs/jupyter/support";
import { kinds, text } from "./executed-cell";

const jupyter = useJupyter();

test("nbclient executes a notebook from any folder, and gets every kind of output", async () => {
  const path = jupyter.write(
    "outputs.ipynb",
    'import * as distlab from "distlab";\nconst loaded = typeof distlab;',
    'console.log(loaded);\nconsole.error("note");',
    "await Promise.resolve({ n: [1, 2] })",
    'import { display } from "tslab";\ndisplay.svg("<svg/>");',
    '({ toMimeBundle: () => ({ "text/plain": "a chart", "image/svg+xml": "<svg/>" }) })',
  );
  const { cells, replies, raised } = await jupyter.execute(path);
  expect(raised).toBeNull();
  expect(replies).toEqual(["ok", "ok", "ok", "ok", "ok"]);
  expect(cells.map(({ executionCount }) => executionCount)).toEqual([1, 2, 3, 4, 5]);
  expect(cells.map(kinds)).toEqual([
    [],
    ["stream", "stream"],
    ["execute_result"],
    ["display_data"],
    ["execute_result"],
  ]);
  expect(text(cells[1]!)).toBe("object\nnote\n");
  expect(cells[2]!.outputs[0]).toMatchObject({ data: { "text/plain": "{ n: [ 1, 2 ] }" } });
  expect(cells[4]!.outputs[0]).toMatchObject({ data: { "text/plain": "a chart", "image/svg+xml": "<svg/>" } });
});
