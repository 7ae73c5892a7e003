/** What `distlab site` writes, says and refuses. */
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { grading } from "distlab";
import { parseHTML } from "linkedom";
import { expect, test } from "vitest";
import { parseReleases } from "../../../app/cli/commands/publishing-options";
import type { Context } from "../../../app/cli/context";
import { readEarlierSite } from "../../../app/cli/site/earlier-site";
import { fingerprintOf } from "../../../app/notebook/fingerprint";
import { collectCourseData } from "../../../app/site/course";
import type { SiteCourse, SiteManifest } from "../../../app/site/formats";
import { assembleSingleFile } from "../../../app/site/single-file";
import { checksVersionOf } from "../../../app/course/checks-version";
import { readPublication } from "../../../app/course/read-publication";
import { git } from "../work/term/teacher";
import { exercise, first, second, smallCourse } from "./small-course";

const read = (...path: string[]): string => readFileSync(join(...path), "utf8");
const homepage = "https://course.example/ds/";
const exercisesName = `notebooks/${second}.exercises.json`;

function siteIn(folder: string) {
  const page = (name: string) => parseHTML(read(folder, `${name}.html`)).document;
  const listPath = page("index").querySelector('meta[name="distlab-site"]')!.getAttribute("content")!;
  const manifest = JSON.parse(read(folder, listPath)) as SiteManifest;
  const text = (name: string): string => read(folder, manifest.files[name]!);
  const previewOf = (name: string) => {
    const { head } = page(name);
    return ["type", "title", "description", "image", "url"].map((fact) =>
      head.querySelector(`meta[property="og:${fact}"]`)?.getAttribute("content"),
    );
  };
  const filesWith = (word: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
      (name) => /\.(?:html|json)$/.test(name) && read(folder, name).includes(word),
    );
  return { page, manifest, text, json: (name: string) => JSON.parse(text(name)), previewOf, filesWith };
}

/** Reads the files that a chapter's HTML file carries. */
function carriedBy(html: string) {
  const packed = new Map([...html.matchAll(/gzip" data-file="(.+?)">([^<]*)/g)].map(([, name, text]) => [name, text!]));
  const unpack = (name: string) => JSON.parse(String(gunzipSync(Buffer.from(packed.get(name)!, "base64"))));
  const { id, files } = unpack("list.json") as SiteManifest;
  expect([id, Object.values(files).filter((name) => !packed.has(name))]).toEqual(["distributed-systems", []]);
  return { files, json: (name: string) => unpack(files[name]!) };
}

test("a site has every chapter's page, preview and exercises, and loses its solutions when it is written without", async () => {
  const { root, type } = smallCourse(homepage);
  const folder = join(root, "site");
  expect(await type("site", "--out", "site")).toEqual({
    exitCode: 0,
    error: "Compiling: 0 of 3 notebooks\nWriting pages: 0 of 3 notebooks\n",
    out:
      `Wrote 2 chapters and the gallery to ${folder}. Any web server can host that folder.\n` +
      "It has the solutions of all its exercises.\nLeft out, as no part of the course: notebooks/my-notes.ipynb\n",
  });
  const site = siteIn(folder);
  const { id, files, page } = site.manifest;
  expect(id).toBe("distributed-systems");
  expect(page.filter((name) => !name.startsWith("parts/"))).toEqual(["failure-lock.html"]);
  expect(files[`notebooks/${first}.ipynb`]).toMatch(/^parts\/01-locks-\w{10}\.json$/);
  const linked = [...read(folder, `${second}.html`).matchAll(/<(?:link|script) [^>]*(?:href|src)="(.+?)"/g)];
  const needed = [
    ...page,
    ...Object.values(files),
    ...linked.map(([, path]) => path!),
    "preview.png",
    "failure-lock.png",
  ];
  expect(needed.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
  expect(read(folder, "index.html")).not.toMatch(/data-for="server"|<!--site|data-name/);
  expect(read(folder, "frame.html")).toContain(`content="default-src 'none'; script-src 'unsafe-inline';`);

  expect(["index", first, second, "failure-lock"].map(site.previewOf)).toEqual([
    ["website", "Distributed systems", expect.stringMatching(/^A runnable course/), `${homepage}preview.png`, homepage],
    ["article", "Locks <&> leases", "Who has it?", `${homepage}preview.png`, undefined],
    ["article", "Two <generals>", "Retries & ids.", `${homepage}preview.png`, undefined],
    ["article", "A lock", "It slept.", `${homepage}failure-lock.png`, undefined],
  ]);
  expect(read(folder, "404.html")).toContain(`<a href="${homepage}">`);
  expect(read(folder, "index.html").match(/<li>.*/g)).toEqual([
    '<li><a href="01-locks.html">Locks &lt;&amp;&gt; leases</a><br />Who has it?</li>',
    '<li><a href="05-two-generals.html">Two &lt;generals&gt;</a><br />Retries &amp; ids.</li>',
    '<li><a href="famous-failures.html">Famous failures</a><br /></li>',
  ]);
  for (const part of [
    'data-chapter="famous-failures" data-opens="failure-lock"',
    'name="description" content="It slept."',
    '<h1>A lock</h1><p>It slept.</p><p>See the log.</p><p><a href="famous-failures.html">',
  ])
    expect(read(folder, "failure-lock.html")).toContain(part);

  const { hints, difference, kind, form } = grading.loadExercise(root, exercise);
  const [stub, solution] = ["test/exercises", "solutions"].map((place) => read(root, place, `${exercise}.ts`));
  expect(site.json(exercisesName)).toEqual({
    [exercise]: {
      stub,
      solution,
      task: expect.any(String),
      kind,
      form,
      maxScore: 11,
      hints,
      difference,
      checksVersion: checksVersionOf(root, exercise),
    },
  });
  expect(site.json(`notebooks/${first}.exercises.json`)).toEqual({});
  // Only the capstone needs the solutions of other chapters.
  expect(site.json("solutions.json")).toEqual({});
  expect(site.json(`notebooks/${second}.cells.json`).cells).toMatchObject([{ code: "console.log(20 + 1);" }, {}]);
  const { map } = site.json("course.json") as SiteCourse;
  expect(map.chapters[1]).toMatchObject({
    prerequisites: [first],
    exercises: [{ hasFile: true, started: false, best: 0 }],
  });
  expect(JSON.parse(site.page(second).querySelector("#known")!.textContent!)).toMatchObject({
    version: fingerprintOf(site.text(`notebooks/${second}.ipynb`)),
    exercises: [
      {
        file: { content: stub, version: fingerprintOf(stub!), pristine: true, keptCount: 0 },
        state: { best: 0, maxScore: 11, passed: false, hints: [], hintCount: hints.length, solutionShown: false },
      },
    ],
  });
  // The summaries, and each chapter's page, notebook and compiled cells.
  expect(site.filesWith("theWholeAnswer")).toHaveLength(7);

  writeFileSync(join(root, "package.json"), "{}");
  const ownFiles = ["01-slides.html", "parts/solutions.json"];
  for (const path of ownFiles) writeFileSync(join(folder, path), "mine");
  expect((await type("site", "5", "--out", "site", "--no-solutions")).out).toMatch(
    /^Wrote 1 chapter to .*\nIt has no solutions\.\nFor chat programs .* set "homepage" in package\.json .*\n$/,
  );
  const later = siteIn(folder);
  expect([later.filesWith("theWholeAnswer"), later.filesWith(JSON.stringify(solution))]).toEqual([[], []]);
  expect(later.json("solutions.json")).toEqual({});
  const { exercises } = JSON.parse(later.page(second).querySelector("#known")!.textContent!);
  expect(exercises).toMatchObject([{ state: { hasSolution: false } }]);
  expect(later.json("course.json").map.chapters).toMatchObject([{ id: second, prerequisites: [] }]);
  expect(later.previewOf(second)[3]).toBe("preview.png");
  const earlierFiles = [files["notebooks/famous-failures.ipynb"]!, `${first}.html`, "failure-lock.png"];
  expect(earlierFiles.filter((path) => existsSync(join(folder, path)))).toEqual([]);
  expect(ownFiles.map((path) => read(folder, path))).toEqual(["mine", "mine"]);
});

test("a site that is written again keeps its name and withholds the same solutions, until a flag says otherwise", async () => {
  const { root, type } = smallCourse();
  const write = async (...flags: string[]) => {
    const { out } = await type("site", "5", "--out", "site", ...flags);
    const { manifest, json } = siteIn(join(root, "site"));
    return [manifest.id, json(exercisesName)[exercise].solution !== null, out.split("\n")[1]];
  };
  const id = "distributed-systems-spring";
  await write("--no-solutions", "--name", "spring");
  expect(await write()).toEqual([id, false, "It has no solutions."]);
  await write("--release", "idempotent-receiver");
  expect((await readEarlierSite(join(root, "site")))!.solutions).toEqual(new Map([[exercise, Infinity]]));
  expect(await write("--solutions")).toEqual([id, true, "It has the solutions of all its exercises."]);
});

test("--one-file writes the chapter here or as the named file, and replaces only a saved chapter", async () => {
  const { root, type } = smallCourse();
  const { out } = await type("site", "--one-file", "5");
  const file = join(root, `${second}.html`);
  const megabytes = (statSync(file).size / 1e6).toFixed(1);
  expect(out).toBe(
    `Wrote ${file} (${megabytes} MB). Double-click it to open it in a browser. It works offline.\nIt has the solutions of all its exercises.\n`,
  );
  const { json } = carriedBy(read(file));
  expect(json(exercisesName)[exercise].solution).toBe(read(root, `solutions/${exercise}.ts`));

  expect((await type("site", "--one-file", "5", "--out", `${second}.html`, "--no-solutions")).exitCode).toBe(0);
  expect(carriedBy(read(file)).json(exercisesName)[exercise].solution).toBeNull();

  writeFileSync(join(root, "lib", `${second}.html`), "mine");
  expect((await type("site", "--one-file", "5", "--out", "lib")).error).toContain("exists and is not a saved chapter");
  expect(read(root, "lib", `${second}.html`)).toBe("mine");
});

test.each([
  ["1 + 1", []],
  ["await openPostgres()", ["pglite.js", "pglite.wasm", "initdb.wasm", "pglite.data"]],
  ["capstone()", ["solutions.json"]],
])("one file with the code %s has its own chapter's part of a site, and %j", async (code, extras) => {
  const chapters = [{ id: first }, { id: second, title: "Two <generals>", prerequisites: [first] }];
  const site: Record<string, unknown> = {
    "one-file.html": "{{chapter}}|{{opens}}|{{title}}|<!-- files -->",
    "course.json": { map: { chapters }, chapters },
    "findables.json": [{ chapter: first }, { chapter: second }],
    "exercises.json": { [`${first}/lease`]: 1, [exercise]: 2 },
    "library-parts.json": { a: ["raft"], b: ["paxos"] },
  };
  const source = { text: async (name: string) => JSON.stringify(site[name]), bytes: async () => new ArrayBuffer(0) };
  const notebook = JSON.stringify(code);
  const html = await assembleSingleFile({ source, chapter: second, opens: 'a"b', notebook });
  expect(html).toContain(`${second}|a&quot;b|Two &lt;generals&gt;|`);
  const { files, json } = carriedBy(html);
  const path = `notebooks/${second}.ipynb`;
  expect([path, "findables.json", "exercises.json", "library-parts.json", "course.json"].map(json)).toMatchObject([
    code,
    [{ chapter: second }],
    { [exercise]: 2 },
    { library: ["raft", "paxos"] },
    { map: { chapters: [{ id: second, prerequisites: [] }] }, chapters: [{ id: second }] },
  ]);
  expect(files[path]).toBe(`${fingerprintOf(notebook)}.ipynb`);
  const programs = ["cells.js", "library.js", "compile.js", "types.json", "vega.js"];
  expect(Object.keys(files).slice(5)).toEqual([
    ...programs,
    exercisesName,
    `notebooks/${second}.records.json`,
    `notebooks/${second}.cells.json`,
    ...extras,
  ]);
});

test.each([
  ["5", 2, "--out is missing"],
  [`--name ${"a".repeat(40)}`, 2, "--out is missing"],
  ["--name spring-2027-b", 2, "--out is missing"],
  [`--name ${"a".repeat(41)}`, 2, "Allowed are up to 40"],
  ['--name a"b', 2, "Allowed are up to 40"],
  ["--one-file 5 01", 2, "--one-file takes one chapter, and you also named 01"],
  ["--one-file 5 --name a", 2, "--name is for a whole site"],
  ["--one-file 5 --release 05", 2, "--release is for a whole site"],
  ["--out solutions", 1, "solutions contains files that do not belong to a distlab site"],
])("site %s is refused", async (args, exitCode, message) => {
  const result = await smallCourse().type("site", ...args.split(" "));
  expect(result).toEqual({ exitCode, out: "", error: expect.stringContaining(message) });
});

test("an edit that is not committed is refused, in the chapters to be published", async () => {
  const { root, path, type } = smallCourse();
  for (const args of ["init -q", "add notebooks", "commit -qm first"]) git(root, ...args.split(" "));
  writeFileSync(path(second), read(path(second)).replace("20 + 1", "20 + 2"));
  // The place is taken, so a command that finds no edit ends too.
  writeFileSync(join(root, "lib", `${second}.html`), "mine");
  const errorOf = async (...args: string[]) => (await type("site", "--out", "lib", ...args)).error;
  for (const args of [[], ["5"], ["--one-file", "5"]])
    expect(await errorOf(...args)).toContain(`  notebooks/${second}.ipynb: an edit that is not committed (cell sum)\n`);
  expect(await errorOf("1")).toContain("do not belong to a distlab site");
});

test("--release gives a lab's solutions up to the highest stage that it names", async () => {
  const root = join(import.meta.dirname, "../../..");
  const store = "24-build-a-store/store";
  const parse = (...args: string[]) => parseReleases(args, { root } as Context);
  expect([...(await parse("store:6"))]).toEqual([[store, Infinity]]);
  await expect(parse("store:12")).rejects.toThrow(/stage 12 of .* these stages: 1, 2, 3, 4, 5, 6$/);
  const choices = { only: ["24-build-a-store", second], solutions: await parse("store:2", "store:1") };
  const { exercises } = await collectCourseData(root, readPublication(root, choices));
  const released = [1, 2].map((stage) => read(root, `solutions/${store}.stage-${stage}.ts`));
  expect(exercises[store]).toMatchObject({ solution: null, stageSolutions: [...released, null, null, null, null] });
  expect(exercises[store]!.stages).toHaveLength(6);
  expect(exercises[`${second}/one-more-messenger`]!.choices!.length).toBeGreaterThan(1);
});
