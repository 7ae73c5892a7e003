/** A course.json decides what a site and a handout have, and what `next` and `list` say. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { contentsOf, contentsPath } from "../../../app/course/contents-page";
import { readCoursePlan } from "../../../app/course/plan/read-plan";
import type { SiteCourse, SiteManifest } from "../../../app/site/formats";
import { updateCourse } from "../../../app/work/disk/unfinished-update";
import { git, write } from "../work/term/teacher";
import { exercise, first, second, smallCourse } from "./small-course";

const read = (...path: string[]): string => readFileSync(join(...path), "utf8");

/** The files below `folder` that have this text, as it is or inside a JSON string. */
const filesWith = (folder: string, text: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/\.(?:wasm|data|woff2|png)$/.test(entry.name))
    .filter(({ parentPath, name }) => {
      const content = readFileSync(join(parentPath, name));
      return content.includes(text) || content.includes(JSON.stringify(text).slice(1, -1));
    })
    .map(({ name }) => name);

/** A course whose second week, with chapter 05 and its exercise, publishes what `setWeek` says. */
function courseWithWeeks() {
  const line = smallCourse();
  const { root, path } = line;
  write(
    path(second),
    read(path(second)).replace("# Two generals", "# Two generals\\n\\n## Zebras at dawn\\n\\n![](zebra.svg)"),
  );
  write(path(first), read(path(first)).replace("# Locks", `# Locks\\n\\nSee [the generals](${second}.ipynb).`));
  write(join(root, "notebooks/zebra.svg"), "<svg>a striped picture</svg>");
  const setWeek = (publish: string, rest: object = {}): void => {
    const weeks = [
      { title: "Locks", read: ["01"], publish: "chapters" },
      { title: "Retries", note: "A secret note", handIn: ["idempotent-receiver"], due: "2100-03-01T18:00", publish },
    ];
    write(join(root, "course.json"), JSON.stringify({ title: "CS 417", timeZone: "Asia/Tokyo", weeks, ...rest }));
  };
  const secrets = {
    notebook: "console.log(20 + 1);",
    searchEntry: "Zebras at dawn",
    picture: "a striped picture",
    note: "A secret note",
    stub: read(root, `test/exercises/${exercise}.ts`),
    solution: read(root, `solutions/${exercise}.ts`),
  };
  const foundIn = (folder: string): string[] =>
    Object.entries(secrets).flatMap(([name, text]) => (filesWith(folder, text).length > 0 ? name : []));
  return { ...line, setWeek, foundIn, all: Object.keys(secrets) };
}

function manifestOf(site: string): SiteManifest {
  return JSON.parse(read(site, /parts\/list-\w+\.json/.exec(read(site, "index.html"))![0])) as SiteManifest;
}

test("a site and its offline copy have nothing of a week that is not out, even if an earlier build had", async () => {
  const { root, type, setWeek, foundIn, all } = courseWithWeeks();
  const site = join(root, "site");
  write(join(root, "slides/1.pdf"), "slides");
  setWeek("solutions", { include: ["slides"], release: [exercise] });
  expect(await type("site", "--out", "site")).toMatchObject({
    out: expect.stringContaining("It has only these solutions: idempotent-receiver."),
    error: expect.stringContaining("Warning: Week 2 is open until 2100-03-01T18:00"),
  });
  expect([foundIn(site), read(site, "slides/1.pdf")]).toEqual([all, "slides"]);
  expect(filesWith(site, "Zebras at dawn")).toContainEqual(expect.stringMatching(/^findables-/));

  setWeek("nothing", { leaveOut: "others" });
  const { out } = await type("site", "--out", "site");
  expect(out).toMatch(/^Wrote 1 chapter to .*\nIt has no solutions\.\n.*\nLeft out.*: notebooks\/my-notes\.ipynb\n/);
  expect(foundIn(site)).toEqual([]);
  expect(
    ["slides/1.pdf", "famous-failures.html", "failure-lock.html"].filter((name) => existsSync(join(site, name))),
  ).toEqual([]);
  // The offline copy has the manifest's files, and the page of each chapter in the map.
  const { files } = manifestOf(site);
  const { map } = JSON.parse(read(site, files["course.json"]!)) as SiteCourse;
  expect(Object.keys(files).filter((name) => name.includes(second))).toEqual([]);
  expect([map.title, map.chapters.map(({ id }) => id)]).toEqual(["CS 417", [first]]);
  expect(read(site, "index.html")).toMatch(/<title>CS 417<\/title>[^]*name="application-name" content="CS 417"/);
  expect(read(site, `${first}.html`)).toContain("the generals (week 2, not published yet)");
  expect(read(site, `${second}.html`)).toContain("week 2, “Retries”, which is not published yet");
});

test("a handout has nothing of a week that is not out, and an update brings the week", async () => {
  const { root, type, setWeek, foundIn, all } = courseWithWeeks();
  // Of an installed package's build, only these files have stubs and solutions.
  const built = ["exercises", "solutions"].map((name) => join(root, `app/dist/browser-kernel/${name}.json`));
  const texts = built.map((path) => read(path));
  for (const link of ["app/dist", "lib/dist"]) rmSync(join(root, link));
  for (const [index, path] of built.entries()) write(path, texts[index]!);
  write(join(root, `exercises/${exercise}.ts`), "my own answer");
  const [handout, ada] = [join(root, "class"), join(root, "ada")];
  mkdirSync(handout);
  git(handout, "init", "-q");
  const publish = async (what: string, rest?: object): Promise<void> => {
    setWeek(what, rest);
    expect(await type("handout", "--out", "class")).toMatchObject({ exitCode: 0 });
    git(handout, "add", "-A");
    git(handout, "commit", "-qm", what, "--allow-empty");
  };
  const adasWeek = async () => (await readCoursePlan({ course: ada, learner: ada }))!.weeks[1];

  await publish("nothing");
  expect(foundIn(handout)).toEqual([]);
  cpSync(handout, ada, { recursive: true, filter: (path) => !path.endsWith(".git") });
  expect(await adasWeek()).toMatchObject({ chapters: [second], handIn: [], due: Date.parse("2100-03-01T09:00Z") });
  await publish("chapters");
  await updateCourse(ada, handout, () => {});
  expect([foundIn(ada), await adasWeek()]).toMatchObject([all.slice(0, -1), { handIn: [{ id: exercise }] }]);
  await publish("solutions");
  expect(foundIn(handout)).toEqual(all.slice(0, -1));
  await publish("solutions", { release: [exercise] });
  expect(foundIn(handout)).toEqual(all);
  // The solution is out now, so it stays although the week is not due.
  setWeek("solutions");
  expect((await type("handout", "--out", "class")).error).toMatch(/^Warning: Week 2 is open/);
  expect(foundIn(handout)).toEqual(all);
});

test("a handout's README and contents have the class's weeks, and link only to what is there", async () => {
  const { root, type, setWeek } = courseWithWeeks();
  for (const link of ["app/dist", "lib/dist"]) rmSync(join(root, link));
  write(join(root, "README.md"), `# distlab\n\nRead [this](notebooks/${second}.ipynb).\n`);
  write(join(root, contentsPath), contentsOf(root));
  for (const path of ["reports/scores.csv", "class.csv"]) write(join(root, path), "");
  setWeek("nothing");
  const { out } = await type("handout", "--out", "class", "--updates-from", "../class.git");
  expect(out).toContain("git remote add origin ../class.git\n");
  expect(out).not.toMatch(/reports|class\.csv/);
  const readme = read(root, "class/README.md");
  expect(readme).toMatch(/^# CS 417\n/);
  expect(readme).toContain(`](notebooks/${first}.ipynb)`);
  expect(readme).toContain("| 2. Retries | not published yet |  | 2100-03-01 18:00 (Asia/Tokyo) |");
  expect([root, join(root, "class")].map((folder) => read(folder, contentsPath).includes(second))).toEqual([
    true,
    false,
  ]);

  write(join(root, "README.md"), "# Welcome\n");
  await type("handout", "--out", "class");
  expect(read(root, "class/README.md")).toBe("# Welcome\n");
});

test("a teacher's own chapter is named until it is included, and then stays in that folder", async () => {
  const { root, path, type } = smallCourse();
  for (const link of ["app/dist", "lib/dist"]) rmSync(join(root, link));
  write(path("51-exam"), read(path(first)).replace(first, "51-exam"));
  const publish = async (out: string, ...flags: string[]) => [
    (await type("handout", "--out", out, ...flags)).out.includes("Left out, because no week names them: 51-exam\n"),
    existsSync(join(root, out, "notebooks/51-exam.ipynb")),
  ];
  expect(await publish("class")).toEqual([true, false]);
  expect(await publish("class", "--include", "notebooks/51-exam.ipynb")).toEqual([false, true]);
  expect(read(root, "class/notebooks/51-exam.ipynb")).not.toContain("theWholeAnswer");
  expect(await publish("class")).toEqual([false, true]);
  expect(await publish("next-year")).toEqual([true, false]);
});

test("in a handout, every command names the week of a chapter that is not out", async () => {
  const { root, path, type } = smallCourse();
  for (const absent of [path(second), join(root, "test/exercises", second)]) rmSync(absent, { recursive: true });
  write(join(root, "handout.json"), JSON.stringify({ files: {} }));
  write(join(root, "course.json"), JSON.stringify({ title: "CS 417", weeks: [{ title: "Retries", read: [second] }] }));
  const file = `notebooks/${second}.ipynb`;
  for (const line of ["run 5", `run ${file}`, "next 05", "check 5", `hint ${exercise}`, `reset ${file}`])
    expect((await type(...line.split(" "))).error, line).toContain(
      "belongs to week 1, “Retries”, which is not published",
    );
  expect((await type("run", "6")).error).toContain('there is no notebook "6"');
});

test("list and next follow the weeks, and a mistake in the file does not stop them", async () => {
  const { root, type, setWeek } = courseWithWeeks();
  setWeek("chapters", { leaveOut: ["famous-failures"] });
  const { out } = await type("list");
  expect(out).toMatch(
    /^CS 417\n\nWeek 1: Locks\n.*Locks <&> leases.*\n\nWeek 2: Retries {2}due \w+ \d+ \w+, .* · 11 points\n/,
  );
  expect(out).toContain(`hand in   ${exercise}  11 points`);
  expect(out).not.toContain("Famous failures");
  expect((await type("next")).out).toMatch(/hand in week 2, due /);
  setWeek("yes");
  expect(await type("list")).toMatchObject({ exitCode: 0, error: expect.stringContaining('week 2, "publish"') });
  expect(await type("site", "--out", "site")).toMatchObject({
    exitCode: 1,
    error: expect.stringContaining('week 2, "publish"'),
  });
  expect(existsSync(join(root, "site"))).toBe(false);
});

test.each([
  "solutions",
  `solutions/${exercise}.ts`,
  `notebooks/${second}.ipynb`,
  ".",
  "../other",
  "slids",
  "notebooks/51-none.ipynb",
])("%s cannot be included", async (path) => {
  const result = await smallCourse().type("handout", "--out", "class", "--include", path);
  expect(result).toMatchObject({ exitCode: 1, error: expect.stringContaining(`"${path}" cannot be included`) });
});
