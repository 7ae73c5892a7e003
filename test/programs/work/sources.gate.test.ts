/** A clone is updated from the course, whatever happens to its remotes; and a partner's commits are never dropped. */
// @vitest-environment-options { "ownProcess": "sources" }
import { existsSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { Checkout } from "../../../app/course/git";
import { describeOlderMerges } from "../../../app/work/disk/update/migrations/broken-merges";
import { commandLine } from "../cli/fakes";
import { disableGitMaintenance } from "./git-maintenance";
import { git, write } from "./term/teacher";

let top: string;
const answer = "exercises/01-a/a.ts";
const read = (path: string): string => readFileSync(join(top, "mine", path), "utf8");
function run(folder: string, commands: string): void {
  for (const command of commands.split("; "))
    git(join(top, folder), ...command.split(" ").map((word) => word.replace("~", top)));
}
function commit(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) write(join(top, folder, path), text);
  run(folder, "add -A; commit -qm change");
}
async function update(...args: string[]): Promise<string> {
  const { out, error } = await commandLine({ course: join(top, "mine") }).type("update", ...args);
  return (error + out).replaceAll(top, "~");
}

beforeEach(disableGitMaintenance);
beforeEach(() => {
  top = realpathSync(mkdtempSync(join(tmpdir(), "distlab-sources-")));
  run(".", "init -q course");
  const stub = "1\n2\n3\n";
  commit("course", { ".gitignore": ".distlab/\n", "package.json": "{}", [answer]: stub, [`test/${answer}`]: stub });
  return () => rmSync(top, { recursive: true });
});

test.each([
  "remote add own ~/own; push -qu own main",
  "remote set-url origin ~/own; push -qu origin main",
  "remote rename origin course; remote add origin ~/own; push -qu origin main",
  "remote remove origin; switch -qc work",
])("corrections arrive after git %s, also once git's log has expired", async (commands) => {
  run(".", "clone -q course mine; init -q --bare own");
  commit("mine", { [answer]: "mine" });
  run("mine", commands);
  commit("course", { news: "1" });
  expect(await update()).toMatch(
    /from ~\/course …\n.*\nVersion: .*\(before: .*\nUpdated from ~\/course: 1 file.*\n.*files match.*\nIf the course is running/,
  );
  run("mine", "reflog expire --expire=all --all");
  run("course", "reset -q --hard HEAD^; branch -m renamed");
  commit("course", { news: "2" });
  await update();
  expect(read("news")).toBe("2");
});

test("several blobs are read at once, also an empty one and those after one that is missing", async () => {
  commit("course", { empty: "", lines: "12\nä\n\n" });
  const checkout = new Checkout(join(top, "course"));
  const ids = await checkout.idsAt("HEAD");
  const blobs = await checkout.blobs([ids.get("lines")!, "0".repeat(40), ids.get("empty")!, ids.get(answer)!]);
  expect(blobs.map(String)).toEqual(["12\nä\n\n", "", "1\n2\n3\n"]);
});

function makePair(hasPushed: boolean): void {
  run(".", "clone -q --bare course fork; clone -q fork mine");
  if (hasPushed) run("mine", "commit -q --allow-empty -m start; push -q");
  run(".", "clone -q fork partner");
}

function pairWrites(partners: string, mine: string, hasPushed = true): void {
  makePair(hasPushed);
  commit("partner", { [answer]: partners, "notes.md": "theirs" });
  run("partner", "push -q");
  commit("mine", { [answer]: mine });
}

test("a partner's lines are merged, and stay when the copy turns to the course itself", async () => {
  pairWrites("theirs\n2\n3\n", "1\n2\nmine\n");
  run("mine", "remote add upstream ~/course");
  const said = await update();
  expect(said).toMatch(/has your edits and the incoming ones[^]*distlab update --from upstream/);
  expect(said).toContain("You have pushed to that repository.");
  commit("course", { news: "1" });
  await update("--from", "upstream");
  expect([answer, "notes.md", "news"].map(read)).toEqual(["theirs\n2\nmine\n", "theirs", "1"]);
  expect(await update()).toMatch(/from ~\/course …\n.*\nThere is nothing new at ~\/course\.\n.*files match.*\n$/);
});

test.each([true, false])("a partner's conflicting commit waits, and the course's arrives (pushed: %s)", async (has) => {
  pairWrites("theirs\n2\n3\n", "mine\n2\n3\n", has);
  commit("course", { news: "1" });
  run("partner", "pull -q --no-rebase --no-edit ~/course main; push -q");
  expect(await update()).toMatch(/a\.ts: your version stays[^]*are waiting.*git merge origin\/main/);
  expect([answer, "news"].map(read)).toEqual(["mine\n2\n3\n", "1"]);
  expect(() => run("mine", "merge origin/main")).toThrow("merge");
  expect(read(answer)).toMatch(/mine[^]*theirs/);
});

test.each([
  ["committed", "1\n2\nmine\n", "checkout -q HEAD^^ exercises"],
  ["uncommitted", "mine\n2\n3\n", "reset -q --hard HEAD^^"],
])("a teacher's edit of an exercise leaves the %s answer alone, and the rest arrives", async (kind, mine, undo) => {
  run(".", "clone -q course mine");
  write(join(top, "mine", answer), mine);
  if (kind === "committed") commit("mine", {});
  for (const news of ["1", "2"]) {
    commit("course", { [answer]: "solved\n2\n3\n", news });
    const said = await update();
    expect([answer, "news"].map(read)).toEqual([mine, news]);
    expect(said.includes("Your own commits")).toBe(kind === "committed");
    expect(read(/\.distlab\/originals\S+/.exec(said)![0])).toBe("solved\n2\n3\n");
  }
  const head = read(".git/refs/heads/main");
  expect(await update()).not.toContain("before:");
  expect(read(".git/refs/heads/main")).toBe(head);
  run("course", undo);
  for (const news of ["3", "4"]) {
    commit("course", { news });
    expect(await update()).toContain("~/course: 1 file");
    expect([answer, "news"].map(read)).toEqual([mine, news]);
  }
  expect(git(join(top, "mine"), "diff", "--name-only", "origin/main")).toBe(answer);
});

test("a teacher's edit of an exercise that comes through a pair's fork is merged, after a backup", async () => {
  makePair(true);
  commit("course", { [answer]: "solved\n2\n3\n" });
  run("partner", "pull -q --no-rebase --no-edit ~/course main; push -q");
  commit("mine", { [answer]: "1\n2\nmine\n" });
  const backup = /\.distlab\/kept\S+/.exec(await update())![0];
  expect([answer, backup].map(read)).toEqual(["solved\n2\nmine\n", "1\n2\nmine\n"]);
});

test("before a copy's first push, a partner's answer waits, and no push can drop it", async () => {
  pairWrites("theirs\n2\n3\n", "1\n2\nmine\n", false);
  run("mine", "reset -q HEAD^");
  expect(await update()).toContain("git merge origin/main");
  expect([answer, "notes.md"].map(read)).toEqual(["1\n2\nmine\n", "theirs"]);
  commit("mine", {});
  expect(() => run("mine", "push -q")).toThrow("rejected");
  run("mine", "merge -q --no-edit origin/main");
  expect(await update()).not.toContain("waiting");
  run("mine", "push -q");
  expect(git(join(top, "fork"), "show", `main:${answer}`)).toBe("theirs\n2\nmine");
});

test("the commits of a partner's update are not taken for the course's", async () => {
  run(".", "clone -q --bare course fork; clone -q fork mine; clone -q fork partner");
  commit("mine", { [answer]: "mine\n2\n3\n", "notes.md": "first" });
  run("mine", "push -q");
  commit("partner", { [answer]: "1\n2\ntheirs\n" });
  await commandLine({ course: join(top, "partner") }).type("update");
  run("partner", "merge -q --no-edit origin/main; push -q");
  commit("mine", { [answer]: "mine\n2\nmine\n", "notes.md": "second" });
  const head = read(".git/refs/heads/main");
  expect(await update()).toContain("are waiting");
  expect(read(".git/refs/heads/main")).toBe(head);
});

test("what came from a fork while an answer waited stays when the copy turns to the course", async () => {
  pairWrites("theirs\n2\n3\n", "1\n2\nmine\n", false);
  await update();
  commit("course", { news: "1" });
  await update("--from", join(top, "course"));
  expect([answer, "notes.md", "news"].map(read)).toEqual(["1\n2\nmine\n", "theirs", "1"]);
});

test("what came from a partner before the first push stays when only the course's commits arrive", async () => {
  const second = "exercises/01-a/b.ts";
  commit("course", { [second]: "stub", [`test/${second}`]: "stub" });
  pairWrites("theirs\n2\n3\n", "1\n2\nmine\n", false);
  commit("partner", { [second]: "theirs" });
  run("partner", "push -q");
  await update();
  run("mine", "merge -q --no-edit origin/main; push -q");
  commit("course", { news: "1" });
  run("partner", "pull -q --ff-only; pull -q --no-rebase --no-edit ~/course main");
  commit("partner", { [answer]: "theirs again" });
  run("partner", "push -q");
  commit("mine", { [answer]: "mine again" });
  expect(await update()).toContain("are waiting");
  expect([answer, second, "notes.md", "news"].map(read)).toEqual(["mine again", "theirs", "theirs", "1"]);
});

test("a push to the remote's other address does not make the course's commits wait", async () => {
  run(".", "clone -q course mine; init -q --bare own");
  commit("mine", { [answer]: "mine" });
  run("mine", "remote set-url --push origin ~/own; push -q");
  commit("course", { [answer]: "solved", news: "1" });
  expect(await update()).not.toContain("You have pushed");
  expect([answer, "news"].map(read)).toEqual(["mine", "1"]);
});

test("a partner's lines are merged after the first push was amended", async () => {
  run(".", "clone -q --bare course fork; clone -q fork mine");
  commit("mine", { "notes.md": "mine" });
  run("mine", "push -q; commit -q --amend -m better; push -qf; clone -q ~/fork ~/partner");
  commit("partner", { [answer]: "theirs\n2\n3\n" });
  run("partner", "push -q");
  commit("mine", { [answer]: "1\n2\nmine\n" });
  await update();
  expect(read(answer)).toBe("theirs\n2\nmine\n");
});

test("a teacher's edit that the stub lacks is where the update says", async () => {
  commit("course", { "handout.json": JSON.stringify({ updatesFrom: join(top, "course"), files: {} }) });
  run(".", "clone -q course mine");
  commit("mine", { [answer]: "mine" });
  commit("course", { [answer]: "hint" });
  const named = /a\.ts: .* (\S+)\n/.exec(await update())![1]!;
  expect([answer, named].map(read)).toEqual(["mine", "hint"]);
});

test("before the first push, a partner's lines are not called the course's", async () => {
  commit("course", { plan: "1\n2\n3\n" });
  makePair(false);
  commit("partner", { [answer]: "theirs", plan: "theirs\n2\n3\n" });
  run("partner", "push -q");
  commit("mine", { plan: "1\n2\nmine\n" });
  expect(await update()).toContain("plan: has your edits and the incoming ones.");
  expect(read("plan")).toBe("theirs\n2\nmine\n");
});

test("--from refuses a repository that is not this course, and does not remember it", async () => {
  run(".", "clone -q course mine; init -q other");
  commit("other", { file: "other" });
  expect(await update("--from", join(top, "other"))).toContain("~/other has no commit in common with this copy");
  expect(await update()).toContain("from ~/course");
});

test("a teacher's file beside the exercises does not make the teacher a partner", async () => {
  commit("course", { "exercises/01-a/README.md": "read me", news: "0" });
  run(".", "clone -q course mine");
  commit("mine", { news: "mine" });
  commit("course", { news: "1", week: "2" });
  expect(await update()).not.toContain("waiting");
  expect(["news", "week"].map(read)).toEqual(["mine", "2"]);
});

test("notes from a fork stay when its remote gets the course's address", async () => {
  run(".", "clone -q course fork");
  commit("fork", { [answer]: "mine", "notes.md": "mine" });
  run(".", "clone -q fork mine");
  run("mine", "remote set-url origin ~/course");
  await update("--from", "origin");
  commit("course", { news: "1" });
  await update();
  expect([answer, "notes.md", "news"].map(read)).toEqual(["mine", "mine", "1"]);
});

test("an answer that a partner resets is backed up", async () => {
  run(".", "clone -q course fork");
  commit("fork", { [answer]: "ours" });
  run(".", "clone -q fork mine");
  run("fork", "revert --no-edit HEAD");
  const [backup = "no backup"] = /\.distlab\/kept\S+/.exec(await update()) ?? [];
  expect([answer, backup].map(read)).toEqual(["1\n2\n3\n", "ours"]);
});

test("partners who took different versions of a handout get advice that works", async () => {
  commit("course", { "handout.json": JSON.stringify({ updatesFrom: join(top, "course"), files: {} }) });
  run(".", "clone -q --bare course fork; clone -q fork mine; clone -q fork partner");
  const take = async (folder: string): Promise<void> => {
    await commandLine({ course: join(top, folder) }).type("update");
    commit(folder, {});
  };
  const pull = (): void => run("mine", "pull -q --no-rebase --no-edit ~/partner main");
  await take("partner");
  commit("course", { news: "1" });
  await take("mine");
  expect(pull).toThrow("pull");
  expect(await update()).toMatch(/has a git conflict.*git merge --abort/);
  run("mine", "merge --abort");
  await take("partner");
  pull();
  expect(await update()).toContain("nothing new at ~/course.");
});

function chapterOf(sources: Record<string, string>): string {
  const cells = Object.entries(sources).map(([id, source]) => ({
    id,
    source,
    cell_type: "code",
    metadata: {},
    outputs: [],
  }));
  return JSON.stringify({ cells, metadata: { distlab: { id: "01-a" } }, nbformat: 4, nbformat_minor: 5 });
}

test("cells that an older updater has stranded are named, until the chapter is restored", async () => {
  const [path, mine] = ["notebooks/01-a.ipynb", join(top, "mine")];
  commit("course", { [path]: chapterOf({ first: "const after = 1;" }) });
  run(".", "clone -q course mine");
  const backup = ".distlab/kept/notebooks/2026-01-31T12-00-00.000Z-01-a.ipynb";
  write(join(mine, backup), chapterOf({ first: "const before = 1;", own: "before + 1;" }));
  expect(await describeOlderMerges(mine)).toEqual([]);
  commit("mine", { [path]: chapterOf({ first: "const after = 1;", own: "before + 1;" }) });
  expect((await describeOlderMerges(mine)).join()).toMatch(/uses before.*Z-01-a.*distlab reset 01-a/);
  await update("--restore", path);
  expect(await describeOlderMerges(mine)).toEqual([]);
});

test("a conflict with a partner's program waits for git, and neither version is dropped", async () => {
  commit("course", { "lib/a.ts": "course" });
  makePair(true);
  commit("partner", { "lib/a.ts": "theirs" });
  run("partner", "push -q");
  commit("mine", { "lib/a.ts": "mine" });
  expect(await update()).toContain("git merge origin/main");
  expect(["lib/a.ts", ".distlab/originals/lib/a.ts"].map(read)).toEqual(["mine", "theirs"]);
});

test("an archive is refused, and updates once it is committed, as a repository from a template does", async () => {
  commit("course", { news: "1" });
  run(".", "clone -q course mine");
  rmSync(join(top, "mine/.git"), { recursive: true });
  commit("course", { news: "2" });
  expect(await update("--from", join(top, "course"))).toContain("Run git init, commit all files");
  run("mine", "init -q");
  commit("mine", { [answer]: "mine" });
  expect(await update()).toContain("this copy names no source");
  await update("--from", join(top, "course"));
  expect([answer, "news"].map(read)).toEqual(["mine", "2"]);
  commit("course", { news: "1" });
  await update();
  expect(read("news")).toBe("1");
});

test("a clone whose origin was replaced asks once for its source", async () => {
  run(".", "clone -q course mine; clone -q course class");
  run("mine", "remote set-url origin ~/class");
  for (const news of ["course", "class"]) commit(news, { news });
  expect(await update()).toContain("cloned from ~/course, but origin is now ~/class");
  await update("--from", "origin");
  expect([await update(), read("news")]).toEqual([expect.stringContaining("nothing new at ~/class"), "class"]);
});

test.each([true, false])("a solution that is force-pushed away goes, or is named (handout: %s)", async (isHandout) => {
  if (isHandout) commit("course", { "handout.json": JSON.stringify({ updatesFrom: join(top, "course"), files: {} }) });
  run(".", "clone -q course mine");
  commit("course", { [answer]: "solution", "exam.md": "questions" });
  await update();
  run("course", "reset -q --hard HEAD^");
  expect(await update()).toMatch(isHandout ? /files match/ : /exam\.md \(removed.*\n.*a\.ts \(outdated/);
  if (!isHandout) await update("--restore", ".");
  expect([read(answer), existsSync(join(top, "mine/exam.md"))]).toEqual(["1\n2\n3\n", false]);
});

test("the comparison names wrong files although nothing is new, and --restore keeps a backup", async () => {
  const chapter = "notebooks/01-a.ipynb";
  commit("course", { "lib/old": "1", gone: "1", edited: "1", crlf: "1\n", [chapter]: chapterOf({ a: "1" }) });
  run("course", "rm -q gone");
  commit("course", { "lib/old": "2", "lib/new": "2", [chapter]: chapterOf({ a: "2" }) });
  run(".", "clone -q course mine");
  commit("mine", { [answer]: "mine", own: "mine", crlf: "1\r\n", [chapter]: chapterOf({ a: "3", note: "4" }) });
  expect(await update()).toContain("The course's files match the source");
  run("mine", "rm -q lib/new");
  commit("mine", { "lib/old": "1", gone: "1", edited: "mine", [chapter]: chapterOf({ a: "1", note: "4" }) });
  expect((await update()).match(/(?<=^ {2}).*/gm)).toEqual([
    "edited (modified)",
    "gone (removed from the source)",
    "lib/new (missing)",
    "lib/old (outdated)",
    `${chapter} (outdated but with your own work)`,
  ]);
  expect(await update("--restore", "lib/", "typo")).toContain("typo: nothing to restore");
  expect(["lib/new", "lib/old", "edited"].map(read)).toEqual(["2", "2", "mine"]);
  const backup = /edited: restored; yours is in (\S+)/.exec(await update("--restore", "."))![1]!;
  expect(["edited", backup, answer].map(read)).toEqual(["1", "mine", "mine"]);
  expect(read(chapter)).toBe(chapterOf({ a: "1", note: "4" }));
  await update("--restore", chapter);
  expect(await update()).toContain("The course's files match the source");
});

test("--restore of a folder leaves notes in a chapter that the course has removed, or that no longer parses", async () => {
  const [removed, broken] = ["notebooks/01-a.ipynb", "notebooks/02-b.ipynb"] as const;
  commit("course", { [removed]: chapterOf({ a: "1" }), [broken]: chapterOf({ a: "1" }) });
  run(".", "clone -q course mine");
  const withNote = chapterOf({ a: "1", note: "mine" });
  commit("mine", { [removed]: withNote, [broken]: `<<<<<<< HEAD\n${withNote}` });
  run("course", `rm -q ${removed}; commit -qm change`);
  expect(await update()).toContain(`${removed} (removed from the source but changed by you)`);
  expect(await update("--restore", "notebooks")).toContain(`${broken} (changed by you)`);
  expect([removed, broken].map(read)).toEqual([withNote, `<<<<<<< HEAD\n${withNote}`]);
  await update("--restore", removed, broken);
  expect([existsSync(join(top, "mine", removed)), read(broken)]).toEqual([false, chapterOf({ a: "1" })]);
});

test("a long list of differences is cut, and is whole in a file", async () => {
  commit("course", Object.fromEntries(Array.from({ length: 30 }, (_, index) => [`lib/${index}`, ""])));
  run(".", "clone -q course mine");
  run("mine", "rm -qr lib");
  expect(await update()).toContain("and 18 more; all are listed in .distlab/differences.txt");
  expect(read(".distlab/differences.txt").match(/missing/g)).toHaveLength(30);
});

test("a similar file that both partners have added waits, so that no push drops the partner's lines", async () => {
  makePair(true);
  commit("partner", { "report.md": "Report\nPart 1\ntheirs\nPart 2\n" });
  run("partner", "push -q");
  commit("mine", { "report.md": "Report\nPart 1\nPart 2\nmine\n" });
  expect(await update()).toContain("git merge origin/main");
  expect(() => run("mine", "push -q")).toThrow("rejected");
});

test("an answer that is a symbolic link is not missing, and --restore . leaves it alone", async () => {
  run(".", "clone -q course mine");
  write(join(top, "synced.ts"), "mine");
  rmSync(join(top, "mine", answer));
  symlinkSync(join(top, "synced.ts"), join(top, "mine", answer));
  expect(await update("--restore", ".")).toContain("files match");
  expect(read(answer)).toBe("mine");
});

test("--restore changes nothing for a path that is empty, outside the course, or has only answers", async () => {
  commit("course", { news: "1" });
  run(".", "clone -q course mine");
  commit("mine", { [answer]: "mine", news: "mine" });
  const paths = ["", "/", "..", "../course/news", ".git", "exercises"];
  const said = await update("--restore", ...paths);
  for (const path of paths) expect(said).toContain(`  ${path}: nothing to restore`);
  expect([answer, "news"].map(read)).toEqual(["mine", "mine"]);
});

test("--restore takes an absolute path, and says when a folder is in a file's place", async () => {
  commit("course", { news: "1", plan: "1" });
  run(".", "clone -q course mine");
  run("mine", "rm -q news plan");
  commit("mine", { "plan/monday": "mine" });
  const said = await update("--restore", join(top, "mine/news"), "plan");
  expect(["news", "plan/monday"].map(read)).toEqual(["1", "mine"]);
  expect(said).toContain("plan: not restored");
});
