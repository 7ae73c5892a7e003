/** The cases in which a reader's edited copies of released chapters are updated to the live ones, and lose nothing. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CourseReader } from "../../../app/course/read-contents";
import { courseRoot } from "../../../app/course/paths";
import { releasedCode } from "../../../app/course/earlier-chapter-versions";
import { namesDeclaredIn } from "../../../app/notebook/conflict-dependents";
import { exerciseOf } from "../../../app/notebook/exercise";
import { courseMetadataOf } from "../../../app/notebook/json";
import type { Cell } from "../../../app/notebook/notebook";
import { takeNotebookNotice } from "../../../app/notebook/notice";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { chapterDigestsOf, parseChapter } from "../../../app/work/disk/chapter-file";
import { serialiseNotebook } from "../../../app/work/merge-chapter";
import { codeOf, failuresIn, todaysCodeOf, untriedCode } from "./untried-code";

const course = courseRoot();
const records = JSON.parse(readFileSync(join(course, "app/course/released-chapters.json"), "utf8"));
const firstChapters = ["01-why-distribute", "02-eight-fallacies", "03-building-blocks", "04-back-pressure"];
const mainChapters = readdirSync(join(course, "notebooks")).flatMap(
  (name) => /^((?:[01]\d|2[0-3])-.+)\.ipynb$/.exec(name)?.[1] ?? [],
);
const chaptersByRelease = {
  "0.3.0": firstChapters,
  "0.4.0": [...firstChapters, "09-sharding", "19-real-systems"],
  "0.5.0": ["10-cap"],
  "0.6.0": ["10-cap", "13-paxos", "15-raft-log"],
  "0.7.0": ["02-eight-fallacies", "03-building-blocks", "18-sagas"],
  "0.8.0": ["19-real-systems", "20-capstone", "28-design-a-service"],
  "0.9.0": ["01-why-distribute", "06-failure-detection", "09-sharding", "16-byzantine-generals", "20-capstone"],
  "0.10.0": ["03-building-blocks", "07-clocks", "21-isolation", "22-logs-and-streams"],
  "0.11.0": mainChapters,
  "0.12.0": mainChapters,
  "0.13.0": mainChapters,
};
/** The copies that are also run: one of each release, and the most changed ones. */
const runCopies = new Set([
  "04-back-pressure of 0.3.0",
  "01-why-distribute of 0.4.0",
  "10-cap of 0.5.0",
  "10-cap of 0.6.0",
  "02-eight-fallacies of 0.7.0",
  "03-building-blocks of 0.7.0",
  "19-real-systems of 0.8.0",
  "28-design-a-service of 0.8.0",
  ...chaptersByRelease["0.9.0"].map((chapter) => `${chapter} of 0.9.0`),
  "03-building-blocks of 0.10.0",
  "12-leader-election of 0.13.0",
  ...["02-eight-fallacies", "08-replication", "10-cap", "13-paxos", "17-two-and-three-phase-commit", "18-sagas"].map(
    (chapter) => `${chapter} of 0.11.0`,
  ),
]);

/**
 * Of every four cells, one gets a note, one is edited, and one gets a cell that uses its constants.
 * @param usesAll whether every cell gets such a cell, which then uses its functions too
 */
const withReadersWork = (cells: readonly Cell[], usesAll: boolean): readonly Cell[] =>
  cells.flatMap((cell, index): Cell[] => {
    const names = namesDeclaredIn(cell).filter(
      (name) => cell.source.includes(`const ${name} `) || (usesAll && cell.source.includes(`function ${name}(`)),
    );
    const own = { ...cell, id: `mine-${index}`, metadata: {}, source: `void [${names.join()}]; // MINE ${index}.` };
    const added = index % 4 === 2 || (usesAll && names.length > 0) ? [own] : [];
    if (index % 4 === 0)
      return [cell, { ...own, id: `note-${index}`, kind: "markdown", source: `NOTE ${index}.` }, ...added];
    return [index % 4 === 1 ? { ...cell, source: `${cell.source}\n// MINE ${index}.` } : cell, ...added];
  });

/** Every cell whose code the page shows is edited. */
const withEveryCellEdited = (cells: readonly Cell[]): readonly Cell[] =>
  cells.map((cell, index) =>
    "fold" in courseMetadataOf(cell) ? cell : { ...cell, source: `${cell.source}\n// MINE ${index}.` },
  );

const marksIn = (cells: readonly Cell[], mark: RegExp): readonly string[] =>
  cells.flatMap(({ source }) => source.match(mark) ?? []).toSorted();

/** Updates an edited copy, and expects all the reader's work to be there. `earlier` is the notebook that the notice links to. */
async function expectLosslessUpdate(version: string, chapter: string, learner: string) {
  const release = records.releases.find((candidate: { version: string }) => candidate.version === version);
  const copies = new ChapterCopies({ course, learner });
  const name = `${chapter}.ipynb`;
  const released = releasedCode(records, release, chapter)!;
  const fileOf = (cells: readonly Cell[]): Buffer => Buffer.from(serialiseNotebook({ ...released, cells }));
  const mine = ["0.11.0", "0.12.0", "0.13.0"].includes(version)
    ? withEveryCellEdited(released.cells)
    : withReadersWork(released.cells, version === "0.9.0");
  await copies.put(name, fileOf(mine), chapterDigestsOf(fileOf(released.cells)));

  const { notebook, news, earlierCopy } = takeNotebookNotice(parseChapter(readFileSync((await copies.refresh(name))!)));
  expect(marksIn(notebook.cells, /NOTE \d+/)).toEqual(marksIn(mine, /NOTE \d+/));
  const keptMarks = marksIn(notebook.cells, /MINE \d+/);
  const lostMarks = marksIn(mine, /MINE \d+/).filter((mark) => !keptMarks.includes(mark));
  expect(lostMarks).toEqual([]);

  const listed = await new CourseReader({ course, learner }, "overview").chapters();
  const offered = listed.filter(({ own, id }) => own && id === earlierCopy);
  const earlier = offered.flatMap(({ path }) => parseChapter(readFileSync(join(learner, path))).cells);
  expect(marksIn(earlierCopy === undefined ? notebook.cells : earlier, /MINE \d+/)).toEqual(marksIn(mine, /MINE \d+/));
  return { notebook, news, earlierCopy, earlier };
}

const withoutChecks = (cells: readonly Cell[]): readonly Cell[] => cells.filter((cell) => exerciseOf(cell) === null);

async function expectRunningUpdate(version: string, chapter: string, learner: string): Promise<void> {
  const { notebook, news, earlierCopy, earlier } = await expectLosslessUpdate(version, chapter, learner);
  const [todaysCode, updatedCode] = [todaysCodeOf(chapter), codeOf(withoutChecks(notebook.cells))];
  // An edit stays if all its names do. One of them may have another type now, so the notice then has the link.
  const failures = await failuresIn(untriedCode(updatedCode, todaysCode), learner);
  const readersIds = notebook.cells.filter(({ source }) => source.includes("MINE")).map(({ id }) => id);
  const unexpected = failures.filter(({ id }) => earlierCopy === undefined || !readersIds.includes(id));
  expect(unexpected, `the notice says: ${news}`).toEqual([]);
  expect(JSON.stringify(failures.slice(0, 1))).not.toContain("Cannot find name");
  // No name has changed its type since 0.6.0, so from then on all edits run.
  expect(["0.6.0", "0.7.0", "0.8.0", "0.9.0"].includes(version) ? failures : []).toEqual([]);
  const tried = failures.length === 0 ? [todaysCode, updatedCode] : [todaysCode];
  expect(await failuresIn(untriedCode(codeOf(withoutChecks(earlier)), ...tried), learner)).toEqual([]);
}

export const copyInGate = "01-why-distribute of 0.4.0";

/** Defines a case for each chosen copy, which is named like `copyInGate`. */
export function testEarlierCopies(isChosen: (copy: string) => boolean): void {
  for (const [version, chapters] of Object.entries(chaptersByRelease))
    for (const chapter of chapters) {
      const copy = `${chapter} of ${version}`;
      if (!isChosen(copy)) continue;
      test.concurrent(`${copy} loses nothing${runCopies.has(copy) ? ", and runs" : ""}`, async ({ onTestFinished }) => {
        const learner = mkdtempSync(join(tmpdir(), "distlab-earlier-copy-"));
        onTestFinished(() => rmSync(learner, { recursive: true }));
        if (runCopies.has(copy)) await expectRunningUpdate(version, chapter, learner);
        else await expectLosslessUpdate(version, chapter, learner);
      });
    }
}
