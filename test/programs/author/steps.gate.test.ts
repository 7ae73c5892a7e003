/** Creating and finishing a chapter in an empty course, with stand-ins for the programs that the command starts. */
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { finishChapter, type FinishOptions, type Rules } from "../../../app/tools/author/finish-chapter";
import { main } from "../../../app/tools/author/main";
import { newChapterText } from "../../../app/tools/author/templates";
import { testProblems } from "../../../app/tools/author/related-tests";
import { unfinishedDrafts, Workspace } from "../../../app/tools/author/chapter-files";
import { courseRoot } from "../../../app/course/paths";
import { formatNotebook, parseNotebook } from "../../../app/notebook/nbformat";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { commandLine } from "../cli/fakes";

const [text, notebook, stub] = [".distlab/author/50-x.txt", "notebooks/50-x.ipynb", "test/exercises/50-x/2-phases.ts"];
const noFindings = { problems: [], warnings: [] };
const noRules: Rules = async () => noFindings;

/** Gives each code cell its own source as its output. */
function echoCells(path: string): void {
  const file = parseNotebook(readFileSync(path, "utf8"));
  const cells = file.cells.map((cell) =>
    cell.cell_type === "code"
      ? { ...cell, outputs: [{ output_type: "stream", name: "stdout", text: cell.source }] }
      : cell,
  );
  writeFileSync(path, formatNotebook({ ...file, cells }));
}

function course(id = "50-x") {
  const { root } = commandLine();
  symlinkSync(join(courseRoot(), "node_modules"), join(root, "node_modules"), "junction");
  const workspace = new Workspace(root, id, () => {});
  vi.spyOn(console, "log").mockImplementation(() => {});
  const errors = vi.spyOn(console, "error").mockImplementation(() => {});
  vi.spyOn(workspace, "problemsOf").mockImplementation((_script, ...args) => {
    if (args.includes("--write")) echoCells(join(root, args.at(-1)!));
    return [];
  });
  return {
    workspace,
    /** @returns the refusal, if there is one */
    create: async (...args: string[]): Promise<unknown> =>
      (await main(root, [id, ...args], noRules)) === 0 ? undefined : errors.mock.lastCall?.[0],
    edit: async (path: string, from: string, to: string): Promise<void> => {
      await workspace.write(
        path,
        workspace.read(path)!.replace(from, () => to),
      );
    },
    finish: (options: FinishOptions = {}, rules = noRules) =>
      finishChapter(workspace, new ChapterCopies({ course: root, learner: root }), rules, { quick: true, ...options }),
  };
}
afterEach(() => vi.restoreAllMocks());

test.each([text, stub])("an exercise that is retitled in %s has that title everywhere", async (path) => {
  const { workspace, create, edit, finish } = course();
  await create("--new-chapter", "--new-exercise", "2-phases");
  await edit(path, "2 phases", "Pay $& or $1");
  for (let run = 0; run < 2; run++) await finish();
  for (const one of [stub, stub.replace("test/", "")]) expect(workspace.read(one)).toContain(" * Pay $& or $1.\n");
  expect(workspace.read(text)).toMatch(/"title": "Pay \$& or \$1"[^]*### Pay \$& or \$1 · 5 points/);
});

test.each([
  ["Mine", "Yours"],
  ["2 phases", "A */ B"],
])("a stub titled %s under the heading %s is refused, and both are named", async (title, heading) => {
  const { create, edit, finish } = course();
  await create("--new-chapter", "--new-exercise", "2-phases");
  await edit(stub, "2 phases", title);
  await edit(text, "2 phases", heading);
  await expect(finish()).rejects.toThrow(`the title is "${title}", but the chapter's heading is "${heading}"`);
});

test("--new-exercise refuses to overwrite a file or a cell, and keeps minutes that are already set", async () => {
  const { workspace, create, edit } = course();
  await workspace.write("solutions/50-x/a.ts", "mine");
  expect(await create("--new-chapter", "--new-exercise", "a")).toContain("solutions/50-x/a.ts exists");
  expect(await create("--new-chapter")).toBeUndefined();
  expect(await create("--new-chapter")).toContain(`${text} has that number`);
  await edit(text, "first-run", "check-b");
  expect(await create("--new-exercise", "b")).toContain("has a cell check-b");
  expect(workspace.has("test")).toBe(false);
  await edit(text, "exercises: []", 'exerciseFacts: {"c": {"minutes": 40}}');
  await create("--new-exercise", "c");
  expect(workspace.read(text)).toContain('"c": { "minutes": 40 }');
});

test.each([text, notebook, stub])("a chapter is not finished if %s is saved during the checks", async (path) => {
  const { create, edit, finish } = course();
  await create("--new-chapter", "--new-exercise", "2-phases");
  const { problems } = await finish({}, () => edit(path, "smallest", "least").then(() => noFindings));
  expect(problems).toEqual([`${path} was saved while this command ran. Run the command again.`]);
  expect((await finish()).problems).toEqual([]);
});

test.each(["20 euros", "10 euros"])(
  "if a number in the outputs changes, the command waits once for the author, and keeps the sentence: %s",
  async (words) => {
    const { workspace, create, edit, finish } = course();
    await create("--new-chapter");
    await edit(text, "a request,", "10 euros,");
    await finish();
    await edit(text, "10 Bob", "20 Bob");
    const waitForCorrections = vi.fn<() => Promise<void>>(() => edit(text, "10 euros", words));
    expect((await finish({ waitForCorrections })).problems).toEqual([]);
    expect(waitForCorrections.mock.calls).toEqual([
      [[expect.stringContaining("10 euros"), expect.stringContaining("20 Bob")]],
    ]);
    expect(workspace.read(notebook)).toContain(words);
  },
);

test("a test file that has no case for the chapter is reported as a problem", async () => {
  expect(await testProblems(course().workspace, { remedies: { "a.test.ts": "" }, pattern: "50-x" })).toEqual([
    "a.test.ts: no case ran. Add one whose name matches 50-x.",
  ]);
});

test("a test whose failure is only a warning is reported again in the next run", async () => {
  const { workspace, create } = course("30-x");
  expect(await create("--new-chapter")).toContain("Take one as in 50-some-words");
  await workspace.write(workspace.textPath, newChapterText("30-x"));
  const copies = new ChapterCopies({ course: workspace.root, learner: workspace.root });
  const warningsOfRun = async (): Promise<readonly string[]> =>
    (await finishChapter(workspace, copies, noRules, {})).warnings;
  // The stand-in for Vitest runs no case, which counts as a failure.
  const first = await warningsOfRun();
  expect(first).toContainEqual(expect.stringContaining("search.gate.test.ts: no case ran"));
  expect(await warningsOfRun()).toEqual(first);
});

test("a teacher's chapter is held to what would break, but not to the course's tests or style", async () => {
  const { workspace, create } = course();
  await create("--new-chapter");
  const copies = new ChapterCopies({ course: workspace.root, learner: workspace.root });
  const finish = (problems: string[]) =>
    finishChapter(workspace, copies, async () => ({ problems, warnings: ["American spelling"] }), {});
  expect(await finish([])).toMatchObject({ problems: [], warnings: [], leftOut: [] });
  expect((await finish(["a broken link"])).problems).toEqual(["a broken link"]);
});

test("cells run again only if they have changed, or may read a data file", async () => {
  const { workspace, create, edit, finish } = course();
  await create("--new-chapter");
  for (let run = 0; run < 2; run++) await finish();
  expect(workspace.problemsOf).toHaveBeenCalledTimes(1);
  await edit(text, "const protocol", 'import { readFileSync } from "node:fs";\nconst protocol');
  for (let run = 0; run < 2; run++) await finish();
  expect(workspace.problemsOf).toHaveBeenCalledTimes(3);
});

test("a text file counts as an unfinished draft until the command has written its edits into the notebook", async () => {
  const { workspace, create, edit, finish } = course();
  const unfinished = () => unfinishedDrafts(workspace.root).map(({ id }) => id);
  await create("--new-chapter");
  expect(unfinished()).toEqual(["50-x"]);
  await finish();
  expect(unfinished()).toEqual([]);
  await edit(text, "A client", "A phone");
  expect(unfinished()).toEqual(["50-x"]);
  writeFileSync(join(workspace.root, text), "Café", "latin1");
  expect(unfinished()).toEqual(["50-x"]);
});
