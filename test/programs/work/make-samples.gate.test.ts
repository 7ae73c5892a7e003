/**
 * Makes the samples of what this code stores: a learner's folder, a saved file, localStorage, links and problems.
 * `npm run release` runs it in the release's own files, and names the folder in DISTLAB_SAMPLES. It also runs as a test,
 * so that it still works on the day of a release.
 */
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { readNotebook } from "../../../app/notebook/notebook";
import { withNotebookNotice } from "../../../app/notebook/notice";
import { controlAt, withControlValue, type Choice } from "../../../app/page/model/control";
import { checksumOf, encodeLink } from "../../../app/page/model/share-link";
import { updateCell } from "../../../app/page/model/cell-operations";
import { buildLinkPayload, selfContainedCells } from "../../../app/page/model/shared-cells";
import { ChapterCopies } from "../../../app/work/disk/chapter-copies";
import { DiskStore } from "../../../app/work/disk/disk-store";
import { writeSource } from "../../../app/work/disk/update/source";
import { serialiseNotebook } from "../../../app/work/merge-chapter";
import type { Store } from "../../../app/work/store";
import { complaints } from "../../../lib/course/problems/incidents/incident-kinds";
import { kinds } from "../../../lib/course/problems/kinds";
import { fragmentOf } from "../../../lib/course/problems/link";
import { kindOf, mark, roundOf } from "../../../lib/course/problems/problem";
import { answerRequest } from "../../../lib/explain/what-if";
import { playerOf } from "../../support/evaluate";
import { keepFiles } from "../site/reader/databases";
import { course, id, workIn } from "./stores";

const kept = process.env["DISTLAB_SAMPLES"];
const out = kept ?? mkdtempSync(join(tmpdir(), "distlab-samples-"));
afterAll(() => void (kept ?? rmSync(out, { recursive: true })));

function write(name: string, text: string): void {
  mkdirSync(dirname(join(out, name)), { recursive: true });
  writeFileSync(join(out, name), text);
}

const chapter = "05-two-generals";
const path = `notebooks/${chapter}.ipynb`;
const code = { cell_type: "code", metadata: {}, execution_count: null, outputs: [] };
const notebookWith = (source: string, metadata: object = { distlab: { id: chapter, title: "Two generals" } }) => ({
  nbformat: 4,
  nbformat_minor: 5,
  metadata,
  cells: [
    { id: "title", cell_type: "markdown", metadata: {}, source: "# Two generals" },
    { ...code, id: "first-run", source },
    { ...code, id: "second", source: "2 + 2" },
  ],
});

/** Answers an exercise twice, opens hints and a solution, chooses a route, completes a chapter, predicts and practises. */
async function work(store: Store): Promise<void> {
  const exercise = course({ maxScore: 10 });
  const check = (which: string) => exercise.check(which, "!".repeat(10));
  const metadata = async () => ({ ...(await exercise.metadata()), checksVersion: "first-checks" });
  const { answers, attempts, records } = workIn(store, { ...exercise, metadata, check });
  const save = async (text: string) => answers.save(id, text, (await answers.read(id)).version);
  await save("export const first = 1;\n");
  await attempts.hint(id);
  await attempts.solution(id, true);
  await attempts.check(id, undefined);
  await answers.reset(id);
  await save("export const second = 2;\n");
  await attempts.check(id, undefined);
  // An edit that is undone sets `editedFrom`.
  await save("export const second = 3;\n");
  await save("export const second = 2;\n");
  const at = new Date().toISOString();
  const step = { id: "lost-message", cell: "first-run", below: -45 };
  await records.changeProgress(chapter, { cell: "second", ran: ["first-run", "second"], readAt: at, step });
  await records.mergeProgress({ route: { id: "service", at } });
  await records.predict(`${chapter}/x`, { answer: "never", confidence: 0.8 });
  await records.withEarnedTasks([
    { id: chapter, exercises: [{ id, points: 10, best: 10, passed: true }], predictions: [] },
  ]);
  await attempts.hint(`${chapter}/idempotent-receiver`, false, { hintOrder: [2] });
  const complaint = { number: 2, stage: 1, goal: "Read less", hints: ["Look.", "Look again."] };
  await attempts.hintOfComplaint("03-building-blocks/wrong-gate", complaint, false);
  const problem = roundOf(kindOf(`${chapter}/retries`), 1)[0]!;
  const answered = { answer: mark(problem, []).right, isRight: true, isInRound: true, at };
  await records.addPracticeAttempt({ id: problem.kind, given: problem.given, ...answered });
  const incident = roundOf(complaints[0]!, 1)[0]!;
  const diagnosed = { ...answered, answer: mark(incident, []).right };
  await records.addPracticeAttempt({ id: incident.kind, given: incident.given, ...diagnosed });
  await store.write("notebooks/my-notes.ipynb", JSON.stringify(notebookWith("1", {})));
}

test("a learner's folder", async () => {
  const folders = { course: join(out, "course"), learner: join(out, "learner") };
  write(`course/${path}`, JSON.stringify(notebookWith("1 + 1")));
  await work(new DiskStore(folders));
  const copy = await new ChapterCopies(folders).ensureCopy(`${chapter}.ipynb`);
  writeFileSync(copy!, JSON.stringify(notebookWith("1 + 1 // mine")));
  mkdirSync(join(folders.course, ".distlab"));
  await writeSource(folders.course, {
    address: "https://example.org/course.git",
    namedBy: "person",
    branch: "spring",
    commit: "1".repeat(40),
    head: "2".repeat(40),
  });
  expect(readdirSync(join(folders.learner, ".distlab"))).toEqual(
    expect.arrayContaining(["exercises.json", "done.json"]),
  );
  expect(JSON.parse(readFileSync(join(folders.learner, ".distlab/exercises.json"), "utf8"))[id]).toMatchObject({
    earlierChecks: [{ fingerprint: expect.any(String), checksVersion: "first-checks" }],
    editedFrom: { fingerprint: expect.any(String) },
  });
});

test("a site's saved file, and its reading position and route in localStorage", async () => {
  // By names that the type check does not follow: Node's types and a browser's do not go together.
  const load = (file: string) => import(join(import.meta.dirname, file));
  const { publish, newReader } = await load("../site/reader/browser");
  publish(
    { "course.json": { map: { chapters: [{ id: chapter, path }] }, chapters: [] }, [path]: notebookWith("1 + 1") },
    "v1",
  );
  keepFiles();
  const entries: Record<string, string> = {};
  const setItem = (key: string, value: string) => void (entries[key] = value);
  vi.stubGlobal("localStorage", { getItem: (key: string) => entries[key] ?? null, setItem });
  vi.stubGlobal("addEventListener", () => undefined);
  const reader = await newReader();
  await work(reader.store);
  await reader.saveNotebook(path, notebookWith("1 + 1 // mine"), undefined);
  (await load("../../../app/page/state/course/evening-tour-progress")).goToStep(2, 1);
  (await load("../../../app/page/state/navigation/reading-position")).saveReadingPosition(chapter, {
    cell: "second",
    below: -45,
  });
  (await load("../../../app/page/state/course/prevented-famous-failures")).recordPrevented("a-failure");
  const text: string = await (await reader.createWorkFile()).text();
  vi.unstubAllGlobals();
  write("distlab-work.json", text);
  write("places.json", `${JSON.stringify(entries, null, 1)}\n`);
  expect(text).toContain("// mine");
});

/** Links to a run: changed, edited, both, and continued. None if the cell needs a kernel or its run has no times. */
async function linksTo(name: string): Promise<object[]> {
  const notebook = readNotebook(
    JSON.parse(readFileSync(join(import.meta.dirname, `../../../notebooks/${name}`), "utf8")),
  );
  const isPlayer = (output: object) => JSON.stringify(output).includes("data-distlab-player");
  const cell = notebook.cells.find(({ source, outputs }) => /\bplayer\(/.test(source) && outputs.some(isPlayer));
  const sources = cell === undefined ? [] : selfContainedCells(notebook, cell.id).map(({ source }) => source);
  if (cell === undefined || sources.some((source) => /\bawait\b/.test(source))) return [];
  const player = playerOf(sources);
  const possible = answerRequest({ player, event: 5 });
  if (possible.kind !== "possible") return [];
  const changed = answerRequest({ player, event: 5, change: { kind: "crash", node: possible.nodes[0]!.name } });
  if (changed.kind !== "changed") return [];
  const run = { output: cell.outputs.findLastIndex(isPlayer), changes: changed.changes, checksum: checksumOf(changed) };
  const continued = answerRequest({ player, event: 5, changes: changed.changes, change: { kind: "wait" } });
  const edited = `// My own line.\n${cell.source}`;
  const linkTo = async (what: string, source: string, rest: object) => ({
    name: `${name.replace(".ipynb", "")}: ${what}`,
    chapter: name.replace(".ipynb", ""),
    link: await encodeLink({
      ...buildLinkPayload(notebook, updateCell(notebook, cell.id, { source }), cell.id),
      ...rest,
    }),
    source,
  });
  return Promise.all([
    linkTo("a changed run", cell.source, { run }),
    linkTo("an edited cell", edited, {}),
    linkTo("a changed run of an edited cell", edited, { run }),
    ...(continued.kind === "changed"
      ? [
          linkTo("a continued run", cell.source, {
            run: { ...run, changes: continued.changes, checksum: checksumOf(continued) },
          }),
        ]
      : []),
  ]);
}

test("links to the first runs of the first chapters", async () => {
  const links: object[] = [];
  for (const name of readdirSync(join(import.meta.dirname, "../../../notebooks")).filter((file) =>
    /^\d.*\.ipynb$/.test(file),
  ))
    if (links.length < (kept === undefined ? 3 : 24)) links.push(...(await linksTo(name)));
  write("links.json", `[\n${links.map((link) => JSON.stringify(link)).join(",\n")}\n]\n`);
  expect(links).not.toEqual([]);
});

test("a reader's choice, in a link and in a notebook that has an update's notice", async () => {
  const shop = "03-building-blocks";
  const original = readNotebook(
    JSON.parse(readFileSync(join(import.meta.dirname, `../../../notebooks/${shop}.ipynb`), "utf8")),
  );
  const cell = original.cells.find(({ outputs }) => controlAt(outputs, 0)?.kind === "choice")!;
  const { options, initial } = controlAt(cell.outputs, 0) as Choice;
  const value = options.find((option) => option !== initial)!;
  const outputs = withControlValue(cell.outputs.slice(0, 1), 0, value);
  const payload = buildLinkPayload(original, updateCell(original, cell.id, { outputs }), cell.id);
  write("choice.json", `${JSON.stringify({ chapter: shop, link: await encodeLink(payload), value })}\n`);
  const notebook = { ...original, metadata: {}, cells: [{ ...cell, outputs }] };
  write("choice.ipynb", serialiseNotebook(withNotebookNotice(notebook, "Updated.", "earlier-copy")));
  expect(payload.cells.at(-1)!.controls).toMatchObject([{ value }]);
});

test("the first round of each kind of problem, as links and right answers", () => {
  const rounds = [...(kept === undefined ? kinds.slice(0, 2) : kinds), ...complaints].map((kind) => {
    const round = roundOf(kind, 1);
    return { id: kind.id, links: round.map(fragmentOf), answers: round.map((problem) => mark(problem, []).right) };
  });
  write("problems.json", `[\n${rounds.map((round) => JSON.stringify(round)).join(",\n")}\n]\n`);
  expect(rounds[0]!.links[0]).toMatch(/^problem-/);
});
