/** `distlab sheets`: a different sheet for each learner, and a key that fits. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeHTML } from "entities";
import { beforeEach, expect, test } from "vitest";
import { runCommandLine } from "../../../app/cli/program";
import { Writer } from "../../../app/cli/terminal";
import { sheetFiles } from "../../../app/classroom/problem-sheets";
import { vanishedChange } from "../../../lib/course/problems/incidents/incident-kinds";
import { evidenceHtml } from "../../../lib/course/problems/incidents/evidence";
import { openIncident } from "../../../lib/course/problems/incidents/open";
import { problemIn } from "../../../lib/course/problems/link";
import { kindOf } from "../../../lib/course/problems/problem";
import { oracle } from "../../library/course/problems/oracles/next-leader";
import { commandLine, TextSink } from "./fakes";

let cwd: string;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "distlab-sheets-"));
  return () => rmSync(cwd, { recursive: true, maxRetries: 3 });
});

async function sheets(names: string[], ...args: string[]) {
  writeFileSync(join(cwd, "class.csv"), ["name", ...names].join("\n"));
  const sink = new TextSink(false, 200);
  const [root, out] = [join(import.meta.dirname, "../../.."), new Writer(sink, {})];
  const context = { root, learner: cwd, cwd, environment: {}, out, error: out };
  const code = await runCommandLine(["sheets", "--roster", "class.csv", ...args], context as never);
  return { code, said: sink.text };
}

const sectionsOf = (path: string) => readFileSync(join(cwd, path), "utf8").split("<section").slice(1);
const keyOf = (section: string) => [...section.matchAll(/data-problem="(.+?)">(?:<a .+?>)?(.+?)</g)];
const problemsOf = (section: string) =>
  keyOf(section)
    .map(([, fragment]) => fragment)
    .join();

test("each learner gets other problems, whose figures are on the sheet and answers in the key", async () => {
  const { code, said } = await sheets(["Ada", "<b>Bo</b>", "Ada"], "next-leader", "--out", "a", "--seed-from", "");
  expect([code, said]).toEqual([0, expect.stringContaining("3 sheets of 4 problems")]);
  const [pages, keys] = [sectionsOf("a/sheets.html"), sectionsOf("a/key.html")];
  expect(new Set(keys.map(problemsOf)).size).toBe(3);
  expect(pages[1]! + keys[1]!).not.toContain("<b>Bo");
  for (const [index, key] of keys.entries()) {
    expect(keyOf(key)).toHaveLength(4);
    for (const [position, [, fragment, answer]] of keyOf(key).entries()) {
      const { kind, given } = problemIn(fragment!);
      const { title, pick, figure } = kindOf(kind).ask(given);
      const { wide, narrow = wide } = figure.toAnimation([])[0]!;
      const article = pages[index]!.split("<article>")[position + 1];
      // The key is an ordered list, which counts from 1.
      for (const part of [`<h2>${position + 1}. ${title}</h2>`, `Tick ${pick}.`, narrow])
        expect(article).toContain(part);
      expect(answer).toBe(oracle(given as never).join(" · ") || "none of these");
    }
  }
});

test("a sheet follows its learner and a secret seed that only the key shows, and an earlier key is never replaced", async () => {
  await sheets(["Ada"], "next-leader", "--out", "a");
  const seed = /secret seed is <code>(\w{16})</.exec(readFileSync(join(cwd, "a/key.html"), "utf8"))![1]!;
  expect(readFileSync(join(cwd, "a/sheets.html"), "utf8")).not.toContain(seed);
  await sheets(["Bo", "Ada"], "next-leader", "--out", "b", "--seed-from", seed);
  await sheets(["Ada"], "next-leader", "--out", "c");
  const first = problemsOf(sectionsOf("a/key.html")[0]!);
  expect(problemsOf(sectionsOf("b/key.html")[1]!)).toBe(first);
  expect(problemsOf(sectionsOf("c/key.html")[0]!)).not.toBe(first);
  expect((await sheets(["Ada"], "next-leader", "--out", "a", "--seed-from", seed)).code).toBe(0);
  expect((await sheets(["Ada"], "next-leader", "--out", "a")).said).toContain("Nothing was written");
  expect(problemsOf(sectionsOf("a/key.html")[0]!)).toBe(first);
});

test("120 learners get one page of four problems in four versions, and the teacher four keys", async () => {
  const names = Array.from({ length: 120 }, (_, index) => `Learner ${index}`);
  const { said } = await sheets(names, ..."14 15 --problems 4 --versions 4 --out a --seed-from quiz".split(" "));
  expect(said).toMatch(/120 sheets of 4 problems.*\nEach sheet has 1 page\. .* on one side\./);
  const [pages, keys] = [sectionsOf("a/sheets.html"), sectionsOf("a/key.html")];
  expect([pages.length, keys.length, new Set(keys.map(problemsOf)).size]).toEqual([120, 4, 4]);
  const kindsOf = (key: string) => keyOf(key).map(([, fragment]) => problemIn(fragment!).kind);
  for (const key of keys) expect(kindsOf(key)).toEqual(kindsOf(keys[0]!));
  expect(new Set(kindsOf(keys[0]!)).size).toBe(4);
  const labelOf = (section: string) => /Version \w · code \w{5}/.exec(section)![0];
  expect(pages.map(labelOf)).toEqual(names.map((_, index) => labelOf(keys[index % 4]!)));
});

test("an unknown kind and too many problems are refused", async () => {
  expect((await sheets(["Ada"], "99", "--out", "a")).said).toContain("15-raft-log/next-leader");
  expect((await sheets(["Ada"], "next-leader", "--problems", "5", "--out", "a")).said).toContain("at most 4");
  expect((await sheets(Array(2000).fill("Ada"), "7", "--out", "a")).said).toContain("more than 5000 problems");
});

test("all have the same even number of pages, each with the name, and with the title and code of the key", async () => {
  const names = ["Ada", "Bo"];
  await sheets(names, "next-leader", "read-result", "--out", "a", "--title", "Quiz 3", "--seed-from", "secret");
  const labels = sectionsOf("a/key.html").map((key) => /Quiz 3 · code \w{5}/.exec(key)![0]);
  expect(labels[0]).not.toBe(labels[1]);
  for (const [index, sheet] of sectionsOf("a/sheets.html").entries()) {
    const headings = sheet.match(/<h1>.+?<\/h1>/g)!.map((heading) => heading.split(/<.+?>/).filter(Boolean));
    expect(headings).toEqual([1, 2].map((page) => [names[index], `${labels[index]} · page ${page} of 2`]));
    expect(sheet).not.toContain("secret");
  }
});

test("an id that a spreadsheet has written as a number gives the same problems", () => {
  const options = { title: "", kinds: ["15-raft-log/next-leader"], seedFrom: "", homepage: null };
  const problemsFor = (id: string) =>
    problemsOf(sheetFiles({ ...options, people: [{ name: "Ada", id }] }).files["key.html"]!);
  expect(problemsFor("1001.0")).toBe(problemsFor("1001"));
  expect(problemsFor("1002")).not.toBe(problemsFor("1001"));
});

test("without a class list there is one sheet, with a round of each kind, a box for each choice and a linked key", async () => {
  const { root, type } = commandLine();
  writeFileSync(join(root, "package.json"), '{ "version": "1.2.3", "homepage": "https://example.org/ds" }');
  const { out } = await type(
    "sheets",
    "5",
    "retries",
    "11-quorums",
    "07-clocks/happened-before",
    "--out",
    "a",
    "--seed-from",
    "",
  );
  const [sheet = "", key = ""] = ["sheets", "key"].map((name) => readFileSync(join(root, `a/${name}.html`), "utf8"));
  const pages = sheet.split('<div class="page">').slice(1);
  expect(out).toBe(
    "Wrote 1 sheet of 14 problems to a/sheets.html, and the answers to a/key.html.\n" +
      `Each sheet has ${pages.length} pages. Print on A4 or US Letter, on one side or both.\n`,
  );
  expect(pages.map((page) => page.match(/<article>/g)?.length)).toEqual([4, 4, 4, 2]);
  for (const page of pages) expect(page).toMatch(/^<h1><span>Name:<\/span><span>Problems, chapters 05, 11, 07 · code /);
  const articles = decodeHTML(sheet).split("<article>").slice(1);
  expect([articles.length, keyOf(key).length]).toEqual([14, 14]);
  for (const [index, [, fragment]] of keyOf(key).entries()) {
    const { kind, given } = problemIn(fragment!);
    const { title, setting, figure } = kindOf(kind).ask(given);
    expect(articles[index]).toContain(`<h2>${index + 1}. ${title}</h2><p>${setting} <b>`);
    const drawn = new Set(figure.toAnimation([])[0]!.targets?.wide.map(({ choice }) => choice));
    const listed = /<div class="choices">(.*?)<\/div>/
      .exec(articles[index]!)![1]!
      .split(/<\/?span>/)
      .filter(Boolean);
    expect([...drawn, ...listed].toSorted()).toEqual(kindOf(kind).choices(given).toSorted());
    expect(key).toContain(`<a href="https://example.org/ds/index.html#${fragment}">`);
  }
});

test("sheets and key name each learner as the class list does, and a page for notes fills up an odd number", () => {
  const options = {
    title: "<Quiz>",
    kinds: ["on-call/hanging-transfers"],
    problemCount: 3,
    seedFrom: "",
    homepage: null,
  };
  const people = [
    { name: "Ada", id: "12" },
    { name: "", id: "13" },
    { name: "Cy", id: "" },
  ];
  const { files, pageCount } = sheetFiles({ ...options, people });
  expect([sheetFiles({ ...options, people: people.slice(0, 1) }).pageCount, pageCount]).toEqual([3, 4]);
  expect(files["sheets.html"]!.match(/page 4 of 4<\/span><\/h1><p>This page is for your notes/g)).toHaveLength(3);
  expect(files["key.html"]!.match(/(?<=<\/small>)[^<]+/g)).toEqual(["Ada (12)", "13", "Cy"]);
  expect(Object.values(files).join()).not.toMatch(/<Quiz>|<a /);
});

test("an incident has a page of its own, with its evidence, and only the key has its cause", async () => {
  const { code, said } = await sheets(["Ada"], "vanished-change", "next-leader", "--out", "a", "--seed-from", "");
  expect([code, said]).toEqual([0, expect.stringContaining("1 sheet of 9 problems")]);
  const pages = sectionsOf("a/sheets.html")[0]!.split('class="page"').slice(1, 6);
  for (const [index, page] of pages.entries()) {
    const [, fragment, answer] = keyOf(sectionsOf("a/key.html")[0]!)[index]!;
    const { evidence, findings } = openIncident(problemIn(fragment!)).file;
    expect(page.match(/<article[^>]*>/g)).toEqual(['<article class="incident">']);
    expect(page).toContain(evidenceHtml(evidence));
    expect(answer).toBe(Object.entries(vanishedChange.causes).find(([cause]) => findings[cause]!.fits)![1]);
  }
});

test.each(["next-leader", "serial-orders"])(
  "%s: “none of these” is no good guess at any place of a sheet",
  async (kind) => {
    await sheets(
      Array.from({ length: 60 }, (_, index) => `Learner ${index}`),
      kind,
      "--out",
      "a",
      "--seed-from",
      "",
    );
    const keys = sectionsOf("a/key.html").map(keyOf);
    const places = keys
      .map((key) => key.findIndex(([, , answer]) => answer === "none of these"))
      .filter((at) => at >= 0);
    const counts = keys[0]!.map((_, place) => places.filter((at) => at === place).length);
    expect(Math.max(...counts)).toBeLessThan(places.length / 2);
  },
);
