/** `distlab import`: what a learner wrote in another copy is here afterwards, whatever that copy was made with. */
import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import type { Context } from "../../../app/cli/context";
import { runCommandLine } from "../../../app/cli/program";
import { Writer } from "../../../app/cli/terminal";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { digest } from "../../../app/work/disk/files";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { readBackups } from "../../../app/work/backups";
import { TextSink } from "./fakes";

const repository = join(import.meta.dirname, "../../..");
/** Ten cells were run in the page, one of them edited, three exercises solved and a prediction made, with format 1. */
const sample = join(repository, "test/formats/1/copy");
const answers = ["09-sharding/hash-ring", "09-sharding/rebalance", "11-quorums/read-repair"].map(
  (id) => `exercises/${id}.ts`,
);

let top: string;
let learner: string;
let course: string;
beforeEach(() => {
  course = repository;
  top = mkdtempSync(join(tmpdir(), "distlab-import-"));
  learner = join(top, "mine");
  return () => rmSync(top, { recursive: true });
});

/** Types a command in this course, with a learner's folder of its own. */
async function type(...args: string[]) {
  const [out, error] = [new TextSink(false, 100), new TextSink(false, 100)];
  const context: Context = {
    root: course,
    learner,
    cwd: top,
    environment: {},
    out: new Writer(out, {}),
    error: new Writer(error, {}),
    startKernel: () => Promise.reject(new Error("no kernel is needed")),
    onInterrupt: () => () => {},
  };
  const exitCode = await runCommandLine(args, context);
  return { exitCode, out: out.text, error: error.text };
}

const mine = (path: string): string => readFileSync(join(learner, path), "utf8");
const write = (path: string, text: string, when = new Date()): void => {
  mkdirSync(dirname(join(top, path)), { recursive: true });
  writeFileSync(join(top, path), text);
  utimesSync(join(top, path), when, when);
};
const record = (path: string): Record<string, unknown> => JSON.parse(mine(path)) as Record<string, unknown>;

describe("a copy of the first edition, without its history", () => {
  test("answers, the edited chapter, a notebook of one's own, points, progress and predictions are here", async () => {
    const { exitCode, out } = await type("import", sample);
    expect(exitCode).toBe(0);
    for (const path of [...answers, "notebooks/my-notes.ipynb"]) {
      expect(mine(path)).toBe(readFileSync(join(sample, path), "utf8"));
      expect(out).toContain(path);
    }
    expect(out).toContain("notebooks/09-sharding.ipynb  (1 cell edited)");
    expect(out).toContain("Progress: 10 cells run, 1 prediction, points of 3 exercises");
    expect(existsSync(join(learner, "exercises/09-sharding/jump-inverted.ts"))).toBe(false);
    expect((await type("list")).out).toMatch(/09 .* 10 of \d+ points .*[1-9]\d*% done/);
    expect(record(".distlab/predictions.json")).toHaveProperty(["09-sharding/the-fifth", "answer"], "about 80 %");

    // The chapter is today's, and links to the learner's cell, which needs a name that is gone.
    const places = { course: repository, learner };
    const copy = readFileSync((await new ChapterCopies(places).refresh("09-sharding.ipynb"))!, "utf8");
    const earlier = mine(`notebooks/${JSON.parse(copy).metadata.distlab.earlierCopy}.ipynb`);
    expect(earlier).toContain(String.raw`console.log(\"my own line\");`);
    expect(earlier).toContain('"my own line\\n"');
    const chapter = JSON.parse(readFileSync(join(repository, "notebooks/09-sharding.ipynb"), "utf8")) as {
      readonly cells: readonly { readonly id: string }[];
    };
    const ids = (JSON.parse(copy) as typeof chapter).cells.map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining(chapter.cells.map(({ id }) => id)));
  });

  test("from there a third copy gets the same again", async () => {
    await type("import", sample);
    const [second, text] = [learner, mine(".distlab/notebooks/09-sharding.ipynb")];
    learner = join(top, "third");
    const { out } = await type("import", second);
    expect(out).toContain("notebooks/09-sharding.ipynb  (1 cell edited)");
    expect(mine(".distlab/notebooks/09-sharding.ipynb")).toBe(text);
    expect(mine(answers[0]!)).toBe(readFileSync(join(sample, answers[0]!), "utf8"));
  });

  test("a second import changes nothing, and the other copy is never written", async () => {
    const other = join(top, "other");
    cpSync(sample, other, { recursive: true });
    const files = (folder: string): string[] =>
      (readdirSync(folder, { recursive: true }) as string[]).map((name) => name.replaceAll("\\", "/")).toSorted();
    const before = files(other);
    await type("import", other);
    const after = files(learner).map((path) => [path, existsSync(join(learner, path))]);
    const { out } = await type("import", other);
    expect(out).toMatch(/^Progress: .*\n$/);
    expect(files(learner).map((path) => [path, existsSync(join(learner, path))])).toEqual(after);
    expect(files(other)).toEqual(before);
  });
});

test.each([
  ["a generated table of contents", readFileSync(join(repository, "notebooks/README.md"), "utf8") + "older", false],
  ["a person's own README", "# My notes", true],
])("%s in notebooks/ is imported only if it is a reader's work", async (_, text, isImported) => {
  write("other/notebooks/README.md", text);
  write(`other/${answers[0]}`, "mine");
  await type("import", "other");
  expect(existsSync(join(learner, "notebooks/README.md"))).toBe(isImported);
});

describe("where both copies have something", () => {
  const path = answers[0]!;
  const [early, late] = [new Date("2026-01-01"), new Date("2026-02-01")];
  const kept = (out: string): string => mine(/is in \S*?(\.distlab\/kept\/\S+)/.exec(out)?.[1] ?? "");

  test.each([
    ["the imported answer", early, late, "theirs"],
    ["the one that is here", late, early, "ours"],
  ])("%s counts when it is newer, and the other is kept", async (_, ours, theirs, counts) => {
    write(`mine/${path}`, "ours", ours);
    write(`other/${path}`, "theirs", theirs);
    const { out } = await type("import", "other");
    expect(mine(path)).toBe(counts);
    expect(kept(out)).toBe(counts === "ours" ? "theirs" : "ours");
  });

  test("the report says whose predictions count", async () => {
    const predictions = (answer: string, ...times: Date[]) =>
      JSON.stringify(
        Object.fromEntries(
          times.map((at, index) => [`05-x/q${index}`, { id: `05-x/q${index}`, answer, confidence: 0.5, at }]),
        ),
      );
    write("mine/.distlab/predictions.json", predictions("ours", late, late, early), late);
    write("other/.distlab/predictions.json", predictions("theirs", early, early, late), late);
    write(`other/${path}`, "theirs", late);
    const { out } = await type("import", "other");
    expect(out).toContain("2 predictions: both copies had one; the one here is newer");
    expect(out).toMatch(/1 predictions?: both copies had one; the imported one is newer/);
  });

  test("an unedited stub here gives way to an older answer", async () => {
    write(`mine/${path}`, readFileSync(join(repository, "test", path), "utf8"), late);
    write(`other/${path}`, "theirs", early);
    await type("import", "other");
    expect(mine(path)).toBe("theirs");
  });

  test("progress adds up, the most points stay, and of two predictions the newer counts", async () => {
    const chapter = (ran: string[], lastAt: string) => ({
      openedAt: lastAt,
      lastAt,
      cell: ran[0],
      ran,
    });
    const predicted = (answer: string, at: string) => ({ "05-x/one": { id: "05-x/one", answer, confidence: 0.5, at } });
    const earned = (best: number) => ({
      "05-x/y": { score: best, best, maxScore: 9, hintsShown: 1, solutionShown: false },
    });
    const state = (ran: string[], answer: string, best: number, at: string) => ({
      progress: { chapters: { "05-x": chapter(ran, at) }, leftOff: { chapter: "05-x", cell: ran[0], at } },
      predictions: predicted(answer, at),
      exercises: earned(best),
    });
    for (const [folder, values] of [
      ["mine", state(["a", "b"], "yes", 7, "2026-01-01")],
      ["other", state(["b", "c"], "no", 4, "2026-01-02")],
    ] as const) {
      for (const [name, value] of Object.entries(values))
        write(`${folder}/.distlab/${name}.json`, JSON.stringify(value));
    }
    const { out } = await type("import", "other");
    expect(record(".distlab/progress.json")).toMatchObject({
      chapters: { "05-x": { ran: ["a", "b", "c"], cell: "b", openedAt: "2026-01-01" } },
      leftOff: { cell: "b" },
    });
    expect(record(".distlab/predictions.json")).toHaveProperty(["05-x/one", "answer"], "no");
    expect(kept(out)).toContain('"yes"');
    expect(record(".distlab/exercises.json")).toHaveProperty(["05-x/y", "best"], 7);
  });
});

describe("a clone of a version in between", () => {
  const git = (folder: string, ...args: string[]): void => {
    const who = ["-c", "user.name=x", "-c", "user.email=x@example.org", "-c", "init.defaultBranch=main"];
    execFileSync("git", [...who, ...args], { cwd: join(top, folder), stdio: "pipe" });
  };
  const cell = (id: string, source: string) => ({ id, cell_type: "markdown", metadata: {}, source });
  const chapter = (id: string, ...cells: object[]): string =>
    JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: { distlab: { id } }, cells });
  const publish = (text: string): void => {
    write("origin/notebooks/30-new.ipynb", chapter("30-new", cell("one", text), cell("two", text)));
    write("origin/notebooks/31-new.ipynb", chapter("31-new", cell("one", text)));
    write("origin/exercises/30-new/x.ts", `stub ${text}`);
    write("origin/test/exercises/30-new/x.ts", `stub ${text}`);
    git("origin", "add", "-A");
    git("origin", "commit", "-qm", text);
  };

  /** Without a history, an earlier stub in test/ cannot be told from a teacher's edit. */
  const expectedReport = (): string =>
    "1 chapter\n  notebooks/30-new.ipynb  (1 cell edited)\n" +
    (existsSync(join(course, ".git"))
      ? ""
      : `Not imported, and different from this course. Copy what you need from ${realpathSync(join(top, "clone"))}:\n  test/exercises/30-new/x.ts\n`);

  test.each([
    ["another clone", "new", () => {}],
    ["a copy without history", "new", () => rmSync(join(top, "new/.git"), { recursive: true })],
  ])("into %s: only what the learner has edited counts, committed or not", async (_, folder, change) => {
    mkdirSync(join(top, "origin"));
    git("origin", "init", "-q");
    publish("old");
    git(".", "clone", "-q", "origin", "clone");
    write("clone/notebooks/30-new.ipynb", chapter("30-new", cell("one", "old"), cell("two", "mine")));
    git("clone", "commit", "-qam", "my work");
    publish("new");
    git(".", "clone", "-q", "origin", folder);
    change();
    course = join(top, folder);
    write("new/package.json", "{}");
    const { out } = await type("import", "clone");
    expect(out).toBe(expectedReport());
  });

  test.each([
    ["another clone", () => {}],
    ["a copy without history", () => rmSync(join(top, "new/.git"), { recursive: true })],
  ])("of a fork into %s, what was committed and pushed counts, too", async (_, change) => {
    mkdirSync(join(top, "origin"));
    git("origin", "init", "-q");
    publish("old");
    git(".", "clone", "-q", "--bare", "origin", "fork");
    git(".", "clone", "-q", "fork", "clone");
    write("clone/notebooks/30-new.ipynb", chapter("30-new", cell("one", "old"), cell("two", "mine")));
    git("clone", "config", "user.email", "ann@example.org");
    git("clone", "commit", "-qam", "my work", "--author", "Ann <ann@example.org>");
    git("clone", "push", "-q");
    publish("new");
    git(".", "clone", "-q", "origin", "new");
    course = join(top, "new");
    change();
    write("new/package.json", "{}");
    expect((await type("import", "clone")).out).toBe(expectedReport());
  });
});

describe("a folder that is no copy", () => {
  test.each([
    ["nowhere", /there is no folder .*nowhere/],
    ["letter.txt", /letter\.txt is a file/],
    ["empty", /is not a copy of the course: it has neither exercises\/ nor \.distlab\//],
    ["other/exercises", /Did you mean .*other\?/],
    ["mine", /is this copy of the course/],
  ])("%s is refused, and nothing is written", async (folder, message) => {
    write("letter.txt", "");
    write("other/exercises/05-x/y.ts", "");
    for (const name of ["empty", "mine"]) mkdirSync(join(top, name));
    const { exitCode, error } = await type("import", folder);
    expect(exitCode).toBe(2);
    expect(error).toMatch(message);
    expect(readdirSync(learner)).toEqual([]);
  });

  test("damaged records are named and left out; the rest comes over", async () => {
    write("other/.distlab/progress.json", "{");
    write(`other/${answers[0]}`, "mine");
    const { exitCode, error } = await type("import", "other");
    expect([exitCode, mine(answers[0]!)]).toEqual([0, "mine"]);
    expect(error).toMatch(/progress\.json is damaged and was left out/);
  });
});

describe("a file of saved work, from the course in a browser", () => {
  const id = "05-two-generals/find-disagreement";
  const at = "2026-12-01T10:00:00.000Z";
  const progress = {
    chapters: { "05-two-generals": { openedAt: at, lastAt: at, cell: null, ran: ["a"] } },
  };
  const work = (files: Readonly<Record<string, string>>, form: unknown = 1): string => {
    const entries = Object.entries(files).map(([path, text]) => [path, { text, at }]);
    return JSON.stringify({ distlabWork: form, files: Object.fromEntries(entries) });
  };

  test("its answers and progress are here afterwards", async () => {
    write(
      "work.json",
      work({ [`exercises/${id}.ts`]: "export const mine = 1;\n", ".distlab/progress.json": JSON.stringify(progress) }),
    );
    const { exitCode, out } = await type("import", "work.json");
    expect(out).toContain(`exercises/${id}.ts`);
    expect(out).toContain("Progress: 1 cell run");
    expect(exitCode).toBe(0);
    expect(mine(`exercises/${id}.ts`)).toBe("export const mine = 1;\n");
  });

  test.each([
    [{ current: "vote", done: ["lost-message"] }, 'Left out: the progress on "One evening"'],
    [null, "Nothing to bring over"],
  ])("says whether it leaves out progress on One evening: %j", async (evening, sentence) => {
    write("work.json", work({ ".distlab/browser.json": JSON.stringify({ evening, results: {} }) }));
    const { exitCode, out } = await type("import", "work.json");
    expect([exitCode, out.trim().split("\n")]).toEqual([0, [expect.stringContaining(sentence)]]);
  });

  test("practice answers are counted", async () => {
    const attempt = { id: "15-raft-log/next-leader", answer: ["A"], isRight: true, isInRound: true, at };
    write("work.json", work({ ".distlab/practice.json": JSON.stringify({ first: attempt }) }));
    expect((await type("import", "work.json")).out.trim()).toBe("Progress: 1 practice answer");
  });

  test("earlier texts of answers are among the earlier versions afterwards", async () => {
    const former = { [id]: [{ at, content: "export const first = 1;\n" }], "../../x": [{ at, content: "" }] };
    write("work.json", work({ ".distlab/kept-answers.json": JSON.stringify(former) }));
    expect((await type("import", "work.json")).exitCode).toBe(0);
    const kept = await readBackups(new DiskStore({ course, learner }), `exercises/${id}.ts`);
    const texts = kept.map((one) => [one.at, one.content]);
    expect(texts).toEqual([[at, "export const first = 1;\n"]]);
  });

  test("of format 2: answers with their earlier texts, the edited chapter, notebooks, points and predictions", async () => {
    const { exitCode, out } = await type("import", join(repository, "test/formats/2/distlab-work.json"));
    expect([exitCode, out]).toEqual([
      0,
      expect.stringContaining("Progress: 2 cells run, 1 prediction, points of 1 ex"),
    ]);
    const known = await readBackups(
      new DiskStore({ course, learner }),
      "exercises/05-two-generals/find-disagreement.ts",
    );
    expect(known.map(({ content }) => content)).toEqual(["export const first = 1;\n"]);
    expect(mine("exercises/05-two-generals/find-disagreement.ts")).toBe("export const second = 2;\n");
    expect(mine("notebooks/my-notes.ipynb")).toContain("'my own'");
    // What the last check found is known as that of the present answer.
    const points = record(".distlab/exercises.json")["05-two-generals/find-disagreement"];
    expect(points).toMatchObject({ best: 10, last: { version: digest("export const second = 2;\n") } });
    expect(mine(".distlab/notebooks/05-two-generals.ipynb")).toContain("1 + 1 // mine");
  });

  test.each([
    ["something else", "{}", "not a file of saved work"],
    ["a newer form", work({}, 2), "a newer version of the course"],
    ["a path that leads out", work({ "exercises/../../x.ts": "" }), "damaged"],
  ])("%s is refused, and nothing is written", async (_what, text, why) => {
    write("work.json", text);
    const { exitCode, error } = await type("import", "work.json");
    expect(exitCode).not.toBe(0);
    expect(error).toContain(why);
    expect(existsSync(learner)).toBe(false);
  });
});

test("cases and drafts are brought over, and whatever else a person wrote is named", async () => {
  course = join(top, "course");
  write("course/package.json", "{}");
  for (const path of ["lib/same.ts", "lib/edited.ts", "test/same.ts"]) write(`course/${path}`, "course");
  const imported = [".distlab/cases/a.case-1.ts", ".distlab/author/09-a.txt", ".distlab/author/state/09-a.txt"];
  const named = [".distlab/todo.md", "exercises/.notes", "lib/edited.ts", "reports/", "test/own.checks.ts"];
  for (const path of [...imported, ...named]) write(`other/${path.replace(/\/$/, "/ada.json")}`, path);
  for (const path of ["lib/same.ts", "lib/dist/a.js", "node_modules/a/a.js"]) write(`other/${path}`, "course");
  // This draft is newer, but has no edits.
  for (const path of imported.slice(1)) write(`mine/${path}`, "unedited", new Date(Date.now() + 60_000));
  const { out } = await type("import", "other");
  expect(imported.map(mine)).toEqual(imported);
  expect(out.split("Not imported")[1]!.match(/(?<=^ {2}).*/gm)).toEqual(named);
});

test("an earlier package's unedited stub is not an answer", async () => {
  write("other/exercises/07-clocks/lamport.ts", "old stub");
  write("other/.distlab/stubs.json", JSON.stringify({ "07-clocks/lamport": digest("old stub") }));
  expect((await type("import", "other")).out).toContain("Nothing to bring over");
});
