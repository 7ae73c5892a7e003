/** The learner's loop as one types it: next, check, hint, reset, solution, list, with real exercises in a folder of their own. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { grading } from "distlab";
import { expect, onTestFinished, test } from "vitest";
import type { Context } from "../../../app/cli/context";
import { runCommandLine } from "../../../app/cli/program";
import { Writer } from "../../../app/cli/terminal";
import { courseGrader } from "../../../app/work/disk/grader";
import { readMutant } from "../../../app/course/mutants/read";
import { schemaFaults } from "../../grading/class/formats/schemas";
import { commandLine, TextSink } from "../cli/fakes";
import { copySampleChapters } from "../../support/sample-course";

const repository = fileURLToPath(new URL("../../..", import.meta.url));
const chapter = "05-two-generals";
const id = `${chapter}/idempotent-receiver`;
const other = `${chapter}/find-disagreement`;
const solutionOf = (exercise: string): string => readFileSync(join(repository, `solutions/${exercise}.ts`), "utf8");

/** A course with the exercises of one chapter, as they are before anyone has begun. */
function learner(folder = ".") {
  const { root, type } = commandLine({ chapters: {}, learner: folder });
  rmSync(join(root, "lib"), { recursive: true });
  for (const name of ["lib", "node_modules", "solutions"]) symlinkSync(join(repository, name), join(root, name));
  copySampleChapters(root, [chapter]);
  const file = (exercise: string): string => join(root, "exercises", `${exercise}.ts`);
  return { root, type, file, write: (exercise: string, text: string) => writeFileSync(file(exercise), text) };
}

test("check without a name judges what was begun, and says so when nothing was", async () => {
  const { type, write } = learner();
  expect((await type("check")).out).toMatch(/not started an exercise yet/);
  write(id, solutionOf(id));
  const { out, exitCode } = await type("check", "--no-types");
  expect(exitCode).toBe(0);
  expect(out).toContain("11 of 11 points");
  expect(out).toContain("And then:");
});

test("check without a name counts a repair that was begun", async () => {
  const { type, write } = learner();
  write(`${chapter}/double-top-up`, "export {};");
  expect(await type("check", "--no-types")).toMatchObject({ exitCode: 1, out: expect.stringContaining("top-up") });
});

test("a stub fails with exit code 1, and the points are told as JSON", async () => {
  const { type } = learner();
  const { out, exitCode } = await type("check", id, "--json", "--no-types");
  expect(exitCode).toBe(1);
  expect(JSON.parse(out)).toMatchObject({ score: 0, maxScore: 11, exercises: [{ id, score: 0, maxScore: 11 }] });
});

test("the JSON of a check is what docs/schemas/check.schema.json says, whatever the answer is", async () => {
  const { type, write } = learner();
  for (const answer of [readMutant(repository, id, "id-alone").source, solutionOf(id)]) {
    write(id, answer);
    const told = JSON.parse((await type("check", id, "--json", "--no-types")).out) as { exercises: object[] };
    expect(schemaFaults("check", told)).toEqual([]);
    expect(schemaFaults("check", { ...told, exercises: [{ ...told.exercises[0], points: 3 }] })).not.toEqual([]);
  }
});

test("a chapter's number may be typed without its zero, as for distlab run", async () => {
  const { type } = learner();
  const { out } = await type("check", "5", "--json", "--no-types");
  const { exercises } = JSON.parse(out) as { readonly exercises: readonly { readonly id: string }[] };
  expect(exercises.map((one) => one.id)).toContain(id);
  expect(exercises.length).toBeGreaterThan(1);
});

test("an exercise's file that is gone is told by name, with the way to get it back", async () => {
  const { root, type } = learner();
  rmSync(join(root, "exercises", chapter), { recursive: true });
  const { out, error, exitCode } = await type("check", id, "--no-types");
  expect([exitCode, out]).toEqual([1, expect.stringContaining("0 of 11 points")]);
  expect(error).toBe(
    `exercises/${id}.ts is missing, so the original file is checked: npx distlab reset ${id} restores it\n`,
  );
  expect((await type("reset", id)).out).toContain("restored");
  expect((await type("check", id, "--no-types")).error).toBe("");
});

test("a long run is told by its beginning and its end, and whole with --full", async () => {
  const { type, write } = learner();
  // Silent about one row: its client asks again and again until the run ends.
  write(id, solutionOf(id).replace("): void {", '$&\n  if (request.body === "bob 3") return;'));
  const brief = (await type("check", id, "--no-types")).out;
  expect(brief).toContain(`More help: npx distlab hint ${id}\n`);
  expect(brief).toMatch(
    / \d+ more (?:lines|times) … \(npx distlab check 05-two-generals\/idempotent-receiver --full shows all\)/,
  );
  const whole = (await type("check", id, "--no-types", "--full")).out;
  expect(whole).not.toContain("--full shows all");
  expect(whole.split("\n").length).toBeGreaterThan(brief.split("\n").length + 100);
});

test("TypeScript's errors are told and cost nothing", async () => {
  const { type, write } = learner();
  write(id, `${solutionOf(id)}\nconst wrong: number = "text";\nvoid wrong;\n`);
  const { out, exitCode } = await type("check", id);
  expect(exitCode).toBe(0);
  expect(out).toMatch(/TypeScript says:\n {2}line \d+: Type 'string' is not assignable/);
});

test("next goes to the first exercise without all its points, and list shows those earned", async () => {
  const { type, write } = learner();
  const before = (await type("next")).out;
  const first = /edit +exercises\/(.+)\.ts/.exec(before)?.[1] ?? "";
  write(first, solutionOf(first));
  await type("check", first, "--no-types");
  expect((await type("next")).out).not.toContain(first);
  expect((await type("list")).out).toMatch(/3 main exercises, \d+ of 32 points/);
});

test("after an update adds a check to it, a passed exercise is passed no more, here and in the page", async () => {
  const { root, type } = learner();
  const all = { score: 11, best: 11, maxScore: 11, hintsShown: 0, solutionShown: false };
  mkdirSync(join(root, ".distlab"), { recursive: true });
  const records = Object.fromEntries(grading.exerciseIds(root).map((one) => [one, all]));
  writeFileSync(join(root, ".distlab/exercises.json"), JSON.stringify(records));
  const { state } = courseGrader(root);
  expect((await type("next")).out).toContain("Well done!");
  expect([(await type("solution", id)).exitCode, (await state(id)).passed]).toEqual([0, true]);
  const change = (path: string, from: RegExp, to: string): void =>
    writeFileSync(join(root, path), readFileSync(join(root, path), "utf8").replace(from, to));
  change(`test/exercises/${id}.checks.ts`, /points: 3,/, "points: 4,");
  change(`notebooks/${chapter}.ipynb`, /(?<="id": "05-two-generals\/idempotent-receiver",\s+"points": )11/, "12");
  expect((await type("next")).out).toContain(`npx distlab check ${id}`);
  expect([(await type("solution", id)).exitCode, (await state(id)).passed]).toEqual([1, false]);
});

test("where nothing can be written, the result comes, and that it was not saved", async () => {
  // A file where a folder should be stops everybody, root too.
  const { type } = learner("package.json/mine");
  const { out, error, exitCode } = await type("check", id, "--no-types");
  expect([exitCode, out]).toEqual([1, expect.stringContaining("0 of 11 points")]);
  expect(error).toMatch(/^not saved: \S+ cannot be written \(ENOTDIR\); DISTLAB_HOME names another folder\n$/);
  for (const args of [["hint", id], ["next"], ["list"]]) {
    const told = await type(...args);
    expect([told.exitCode, told.out === ""]).toEqual([0, false]);
  }
  const reset = await type("reset", id);
  expect(reset.error).not.toMatch(/^\s+at /m);
});

test("hint shows one more each time, then says what is left", async () => {
  const { type } = learner();
  const first = (await type("hint", other)).out;
  expect(first).toMatch(/Hint 1 of 3/);
  expect(first).not.toMatch(/Hint 2/);
  expect((await type("hint", other)).out).toMatch(/Hint 1 of 3[^]*Hint 2 of 3/);
  expect((await type("hint", other)).out).toMatch(/Hint 3 of 3[^]*That was the last hint\. npx distlab solution/);
});

test("a repair's hint begins with the error that the last check has met", async () => {
  const { type, write } = learner();
  const repair = `${chapter}/double-top-up`;
  write(repair, solutionOf(repair).replaceAll(/^ *\*\w+\(.*\{$/gm, '$& throw new Error("oops");'));
  await type("check", repair, "--no-types");
  expect((await type("hint", repair)).out).toMatch(/^Repair the last check's error first: .*oops[^]*Hint 1 of/);
});

test("reset brings back one exercise, a chapter or all, and keeps what was there", async () => {
  const { root, type, file, write } = learner();
  for (const which of [[id], ["05"], ["--all"]]) {
    write(id, "// mine\n");
    write(other, "// also mine\n");
    const { out } = await type("reset", ...which);
    const kept = [...out.matchAll(/your text is in (\S+)/g)].map((match) =>
      readFileSync(join(root, match[1]!), "utf8"),
    );
    expect(kept.toSorted()).toEqual(which[0] === id ? ["// mine\n"] : ["// also mine\n", "// mine\n"]);
    expect(readFileSync(file(id), "utf8")).toBe(readFileSync(join(root, "test/exercises", `${id}.ts`), "utf8"));
  }
  expect((await type("reset")).exitCode).toBe(2);
});

test("reset of a chapter brings its text back too, and keeps the reader's", async () => {
  const { root, type } = learner();
  const name = `notebooks/${chapter}.ipynb`;
  const original = readFileSync(join(root, name), "utf8");
  expect((await type("reset", "05")).out).toContain(`there is no original here to compare ${name} with`);
  const copy = join(root, ".distlab", name);
  mkdirSync(dirname(copy), { recursive: true });
  const mine = original.replace("Two generals", "My generals");
  writeFileSync(copy, mine);
  // Resetting one exercise leaves the text alone.
  await type("reset", id);
  expect(readFileSync(copy, "utf8")).toBe(mine);
  const { out } = await type("reset", "05");
  const [, kept = ""] = /the page shows \S+ again; yours is in (\S+)/.exec(out) ?? [];
  expect(readFileSync(join(root, kept), "utf8")).toContain("My generals");
  expect(existsSync(copy)).toBe(false);
  expect(readFileSync(join(root, name), "utf8")).toBe(original);
});

test("an untouched chapter in a clone with Windows' line ends is not taken for the reader's", async () => {
  const { root, type } = learner();
  const path = join(root, `notebooks/${chapter}.ipynb`);
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@localhost", ...args], { cwd: root });
  git("init", "--quiet");
  git("add", "notebooks");
  git("commit", "--quiet", "--message", "the course");
  const windows = readFileSync(path, "utf8").replaceAll("\n", "\r\n");
  writeFileSync(path, windows);
  expect((await type("reset", "05")).out).toContain("05-two-generals: the chapter is the same as in commit");
  expect(readFileSync(path, "utf8")).toBe(windows);
  writeFileSync(path, windows.replace("Two generals", "My generals"));
  expect((await type("reset", "05")).out).toContain("the chapter is restored from commit");
});

test("solution waits for a pass, or for --show", async () => {
  const { type, write } = learner();
  const refused = await type("solution", id);
  expect([refused.exitCode, refused.out]).toEqual([1, ""]);
  expect((await type("solution", id, "--show")).out).toContain("export function receive");
  write(other, solutionOf(other));
  await type("check", other, "--no-types");
  expect((await type("solution", other)).exitCode).toBe(0);
});

test("a copy that was handed out without solutions says so", async () => {
  const { root, type } = learner();
  rmSync(join(root, "solutions"));
  const { error, exitCode } = await type("solution", id, "--show");
  expect(error).toContain(`has no solution for ${id}\n`);
  expect((await type("solution", id)).error).toMatch(
    /has no solution for \S+\n.* hint \S+ helps without giving it away.\n$/,
  );
  expect(exitCode).toBe(1);
});

/** Starts `check --watch`. Its `interrupt` resolves to the exit code. */
function watching(root: string, ids: readonly string[], isTerminal = false) {
  const out = new TextSink(isTerminal, 100);
  let interrupt = (): void => {};
  const context: Context = {
    root,
    learner: root,
    cwd: root,
    environment: {},
    out: new Writer(out, {}),
    error: new Writer(new TextSink(false, 100), {}),
    startKernel: () => Promise.reject(new Error("no kernel is needed")),
    onInterrupt: (stop) => {
      interrupt = stop;
      return () => {};
    },
  };
  const running = runCommandLine(["check", "--watch", "--no-types", ...ids], context);
  onTestFinished(() => interrupt());
  return { out, interrupt: () => (interrupt(), running) };
}

test("--watch keeps the first failure on the screen that a report with another lead has cleared", async () => {
  const { root, write } = learner();
  // Inserts every copy of a request, and throws at any other client's.
  write(
    id,
    `export function receive(state, { id, body }, client, out) {
      if (client !== "ann") throw new Error("who is that?");
      out.send(client, { kind: "Reply", id, result: state.rows.push(body) });
    }`,
  );
  const { out, interrupt } = watching(root, [id], true);
  await expect.poll(() => out.text).toContain("checked in");
  await interrupt();
  const screen = out.text.split("\u001B[2J").at(-1);
  expect(screen).toMatch(/who is that\?[^]*the table after a copy of the first request/);
});

test.each([[[id]], [[id, other]]])("--watch judges again what is saved: %j", async (ids) => {
  const { root, write } = learner();
  const { out, interrupt } = watching(root, ids);
  const judged = (): number => out.text.split("checked in").length - 1;
  await expect.poll(() => judged()).toBe(ids.length);
  write(id, solutionOf(id));
  await expect.poll(() => out.text).toContain("11 of 11 points");
  expect(await interrupt()).toBe(0);
});
