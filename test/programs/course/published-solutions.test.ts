/** Whose word decides which solutions are out, and what the kernel's files of a site then hold. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { preparePublication } from "../../../app/cli/commands/publishing-options";
import type { Context } from "../../../app/cli/context";
import { publicationOf } from "../../../app/course/plan/publication";
import { kernelFolder, readPublishedKernelFile } from "../../../app/course/read-publication";
import { write } from "../../grading/class/submissions/class";
import { commandLine } from "../cli/fakes";

const ids = ["01-a/one", "01-a/two"];
const plan = { version: 2, timeZone: "UTC", weeks: [{ title: "A", handIn: ["one"], publish: "solutions" }] };

test.each([
  ["course.json wins over the folder's earlier choice", plan, {}, ["01-a/one"]],
  ["--no-solutions wins over course.json", plan, { solutions: false }, []],
  ["--solutions wins over course.json", plan, { solutions: true }, ids],
  ["--release replaces what course.json releases", plan, { release: ["two"] }, ["01-a/two"]],
  ["without either, the folder's earlier choice stays", undefined, {}, ids],
])("%s", async (_claim, file, flags, expected) => {
  const { root } = commandLine({ chapters: { "01-a": "---\ntitle: A\n---\n%% ts a\n1\n" } });
  for (const id of ids) write(root, { [`test/exercises/${id}.ts`]: "", [`test/exercises/${id}.checks.ts`]: "" });
  if (file) write(root, { "course.json": JSON.stringify({ title: "Ours", ...file }) });
  const context = { root, learner: root, cwd: root, error: { line: () => {} } } as unknown as Context;
  const { hasSolution } = await preparePublication(flags, { solutions: "all" }, context);
  expect(ids.filter((id) => hasSolution(id))).toEqual(expected);
});

test.each([
  ["solutions.json", ["01-a", "20-capstone"], "all", ["01-a/one", "02-b/two"]],
  ["solutions.json", ["01-a", "20-capstone"], new Map([["01-a/one", Infinity]]), []],
  ["solutions.json", ["01-a"], "all", []],
  ["exercises.json", ["01-a"], "all", ["01-a/one"]],
] as const)("%s of the chapters %j with the solutions %o holds %j", async (name, only, solutions, expected) => {
  const { root } = commandLine();
  write(root, { [join(kernelFolder, name)]: JSON.stringify({ "01-a/one": "", "02-b/two": "" }) });
  const publication = publicationOf(["01-a", "02-b", "20-capstone"], { only, solutions });
  const bytes = await readPublishedKernelFile(root, name, publication);
  expect(Object.keys(JSON.parse(String(bytes)))).toEqual(expected);
});
