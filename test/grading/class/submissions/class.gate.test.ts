/** A class as teachers get it: every learner is in every report, with the score that their answer deserves. */
import { gradeBatch } from "../shared-judges";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Batch } from "../../../../app/classroom/batch";
import { writeReports } from "../../../../app/classroom/reports/write";
import { unchangedStubMessage } from "../../../../app/classroom/submissions/answers";
import { tar } from "../../hostile/tar";
import { schemaFaults } from "../formats/schemas";
import { half, id, notebookOf, right, root, stub, write, zipOf } from "./class";
import type { Files } from "./class";

const file = "find-disagreement.ts";
const [full, some, none] = [11, 5, 0];
const packed = tar({ [file]: right });
/** A zip archive whose entries say that they are encrypted. */
const encrypted = zipOf({ [file]: right });
for (const header of ["PK\u0003\u0004", "PK\u0001\u0002"]) {
  encrypted[encrypted.indexOf(header, 0, "latin1") + (header.endsWith("\u0004") ? 6 : 8)]! |= 1;
}

/** Each learner with their points and what they handed in. */
const learners: readonly (readonly [learner: string, score: number, files: Files])[] = [
  ["ada.lovelace", full, { [`ada.lovelace/${file}`]: right }],
  ["J. Smith", some, { [`J. Smith/${file}`]: half }],
  ["grace@uni.edu", full, { [`grace@uni.edu/exercises/${id}.ts`]: right }],
  ["Zoë Müller", full, { [`Zoë Müller/${file}`]: right }],
  ["KURT", full, { "KURT/FIND-DISAGREEMENT.TS": right }],
  ["kurt", some, { "kurt.zip": zipOf({ "find_disagreement.ts": half }) }],
  ["alan", full, { "alan.zip": zipOf({ [file]: right }) }],
  ["edsger w.", full, { "edsger w..ZIP": zipOf({ [`homework/${file}`]: right }) }],
  ["barbara", full, { "barbara.tar": packed }],
  ["leslie", full, { "leslie.tar.gz": gzipSync(packed) }],
  ["nancy", full, { "nancy.tgz": gzipSync(packed) }],
  ["tony", full, { "tony.zip": zipOf({ "tony.zip": zipOf({ [file]: right }) }) }],
  ["ken", none, { "ken.rar": "Rar!" }],
  ["dennis", none, { "dennis.7z": "7z" }],
  ["bjarne", none, { "bjarne.pdf": "%PDF" }],
  ["donald", none, { "donald.zip": encrypted }],
  ["niklaus", none, { "niklaus.zip": zipOf({ [file]: right }).subarray(0, 300) }],
  ["radia", full, { "radia.ts": right }],
  ["frances", some, { "frances.ts.txt": half }],
  [
    "john",
    full,
    { "john.js": right.replace("import type", "// import type").replaceAll(/: (Plan|number(\[\])?)/g, "") },
  ],
  ["margaret", full, { "margaret/find-disagreement (1).ts": right }],
  ["jean", full, { "jean/Copy of find-disagreement.ts": right }],
  ["sophie", some, { [`sophie/try1/${file}`]: right, [`sophie/try2/${file}`]: half }],
  ["whitfield", full, { [`whitfield/${file}`]: right, [`whitfield/backup/${file}`]: half }],
  ["shafi", full, { "shafi.zip": zipOf({ [`a/${file}`]: stub, [`b/${file}`]: right }) }],
  ["silvio", none, { "silvio.zip": zipOf({ [`solutions/${id}.ts`]: right, [`exercises/${id}.ts`]: stub }) }],
  ["martin", full, { "martin.ipynb": notebookOf(right) }],
  ["adi", full, { [`adi/${file}`]: stub, "adi/05-two-generals.ipynb": notebookOf(right) }],
  ["ron", full, { [`ron/${file}`]: right, "ron/05-two-generals.ipynb": notebookOf(stub) }],
  ["len", none, { [`len/${file}`]: stub }],
  ["eve", none, { "eve/": null }],
  ["mallory", none, { "mallory.ts": { link: import.meta.filename } }],
  ["babbagecharles_123", full, { "babbagecharles_123_458_find-disagreement.ts": right }],
  ["boolegeorge_124", some, { "boolegeorge_LATE_124_459_find-disagreement.ts": half }],
  ["hopper_125", full, { "hopper_125_460_find-disagreement.ts": stub, "hopper_125_461_find-disagreement-1.ts": right }],
  ["curie_126", full, { "curie_126_462_homework.zip": zipOf({ [file]: right }) }],
  ["Emmy Noether_12345", full, { [`Emmy Noether_12345_assignsubmission_file_/${file}`]: right }],
  ["Sofja K._12346", some, { [`Sofja K._12346_assignsubmission_file_/work.zip`]: zipOf({ [file]: half }) }],
  ["Lise Meitner_12347", full, { [`Lise Meitner_12347_assignsubmission_file_${file}`]: right }],
  ["mary", full, { "mary/.DS_Store": "x", "mary/my homework/week 5/find-disagreement.ts": right }],
];

const folder = mkdtempSync(join(tmpdir(), "distlab-class-"));
const [handedIn, out] = [join(folder, "handed in"), join(folder, "out")];
let batch: Batch;
beforeAll(async () => {
  for (const [, , files] of learners) write(handedIn, files);
  write(handedIn, { [file]: stub });
  const options = { root, paths: [handedIn], out, jobs: 2, allowWeakSandbox: true, mutantsOf: () => folder };
  batch = await gradeBatch(options);
  await writeReports(out, batch, {}, new Date(0));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const report = (name: string): string => readFileSync(join(out, name), "utf8");

test("forty learners get the points that their answers deserve", () => {
  expect(learners).toHaveLength(40);
  const scores = Object.fromEntries(batch.results.map(({ learner, score }) => [learner, score]));
  expect(scores).toEqual(Object.fromEntries(learners.map(([learner, score]) => [learner, score])));
  expect(new Set(batch.results.map(({ maxScore }) => maxScore))).toEqual(new Set([full]));
});

test("all are in every report, each with files of their own", () => {
  for (const [learner] of learners) {
    for (const name of ["results.json", "scores.csv", "junit.xml"]) {
      expect([name, learner, report(name).includes(learner)]).toEqual([name, learner, true]);
    }
  }
  const names = readdirSync(join(out, "learners"));
  expect(new Set(names.map((name) => name.normalize("NFC").toLowerCase())).size).toBe(40);
  for (const name of ["results", "summary"] as const)
    expect(schemaFaults(name, JSON.parse(report(`${name}.json`)))).toEqual([]);
});

test("whoever got no points for their work is told why, and the summary names what was left out", () => {
  const unread = ["ken", "dennis", "bjarne", "donald", "niklaus", "eve", "mallory"];
  for (const learner of unread) {
    const { problems } = batch.results.find((result) => result.learner === learner)!;
    expect(problems.join()).toMatch(/Hand in find-disagreement.ts/);
  }
  const unchanged = batch.results.flatMap(({ learner, exercises }) =>
    exercises[0]!.problems.includes(unchangedStubMessage) ? [learner] : [],
  );
  expect(unchanged).toEqual(["len", "silvio"]);
  for (const name of ["summary.md", "summary.html", "summary.json"]) {
    for (const word of [...unread, "lies beside the learners", "try2/find-disagreement.ts counts", "DS_Store"]) {
      expect([name, word, report(name).replaceAll("\\", "").includes(word)]).toEqual([name, word, true]);
    }
  }
});
