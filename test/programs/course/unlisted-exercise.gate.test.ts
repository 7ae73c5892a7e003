/** An exercise that its chapter's header does not list, as after an update by release 0.2.0. */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { commandLine } from "../cli/fakes";
import { write } from "../work/term/teacher";

test("it has the title and points of its checks, if those load", async () => {
  const { root, type } = commandLine({ chapters: { "09-x": '---\nid: "09-x"\n---\n%% ts a\n1;\n' } });
  symlinkSync(join(courseRoot(), "node_modules"), join(root, "node_modules"), "junction");
  for (const name of ["broken", "ours", "scratch"]) write(join(root, `exercises/09-x/${name}.ts`), "");
  write(join(root, "test/exercises/09-x/broken.checks.ts"), "export default {};");
  write(
    join(root, "test/exercises/09-x/ours.checks.ts"),
    'export default { id: "09-x/ours", title: "Our ring", checks: [{ points: 4 }, { points: 6 }] };',
  );
  expect(JSON.parse((await type("list", "--json")).out)[0].exercises).toEqual([
    { id: "09-x/broken", title: "Broken", points: null },
    { id: "09-x/ours", title: "Our ring", points: 10 },
    { id: "09-x/scratch", title: "Scratch", points: null },
  ]);
});
