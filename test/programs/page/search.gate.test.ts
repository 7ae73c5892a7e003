/** What the search finds, and what it puts first. */
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { buildSearchIndex, searchEntriesIn } from "../../../app/course/search-index";
import { CourseReader } from "../../../app/course/read-contents";
import type { Cell } from "../../../app/notebook/notebook";
import { formatSearchNote, search, snippetOf } from "../../../app/page/model/search";
import type { SearchIndexEntry } from "../../../app/course/api-types";

const entry = (kind: SearchIndexEntry["kind"], name: string, detail = ""): SearchIndexEntry => ({
  kind,
  name,
  detail,
  chapter: "11-quorums",
  cell: "x",
});
const all = [
  entry("chapter", "How many must answer", "How many copies must answer?"),
  entry("section", "What a quorum costs"),
  entry("term", "quorum"),
  entry("term", "two-phase commit"),
  entry("function", "quorumStore", "A store whose reads and writes ask a quorum."),
  entry("function", "checkLinearizable", "Searches for an order of the operations."),
];
const names = (typed: string): string[] => search(all, typed).entries.map(({ name }) => name);

test("a short answer is found once, by the question that fits best", () => {
  const questions = ["Why does GFS let replicas differ?", "What is GFS?"].map((name) => entry("question", name, "GFS"));
  expect(search(questions, "GFS").entries.map(({ name }) => name)).toEqual(["What is GFS?"]);
});

test("the short answer that is named after the query comes first, under its title", () => {
  const questions = ["Why does GFS let replicas differ?", "What is GFS?"].map((name) => entry("question", name, "GFS"));
  const entries = [entry("term", "GFS"), ...questions.map((question) => ({ ...question, chapter: "q-gfs" }))];
  expect(search(entries, "GFS").entries.map(({ name }) => name)).toEqual(["Why does GFS let replicas differ?", "GFS"]);
});

test("the best name comes first", () => {
  expect(names("quorum")).toEqual(["quorum", "What a quorum costs", "quorumStore"]);
  expect(names("QUOR")[0]).toBe("quorum");
});

test("words in any order, also with hyphens, in either spelling, and from the middle of a function's name", () => {
  expect(names("commit two phase")).toEqual(["two-phase commit"]);
  expect(names("linearisable")).toEqual(["checkLinearizable"]);
  expect(names("copies")).toEqual(["How many must answer"]);
});

test("“postgres” finds PostgreSQL", () => {
  const entries = [
    { ...entry("text", "Real systems", "DBOS uses Postgres."), cell: "aside" },
    entry("section", "PostgreSQL"),
  ];
  expect(search(entries, "postgres").entries.map(({ name }) => name)).toEqual(["PostgreSQL", "Real systems"]);
});

test("a typo is forgiven, and nothing is found for nonsense", () => {
  expect(names("qourum")[0]).toBe("quorum");
  expect(formatSearchNote(search(all, "qourum"))).toBe("Showing results for “quorum”.");
  expect(names("zzzzzzzz")).toEqual([]);
  expect(formatSearchNote(search(all, "zzzzzzzz"))).toBe("The search does not know “zzzzzzzz”.");
});

test("an unknown word is named, and the others are found", () => {
  expect(names("quorum giraffe")).toEqual(names("quorum"));
  expect(formatSearchNote(search(all, "quorum giraffe"))).toMatch(
    /“giraffe”\. These results are for the other words\.$/,
  );
});

test("“glossary” lists the terms", () => {
  expect(names("Glossary")).toEqual(["quorum", "two-phase commit"]);
});

test("with nothing typed yet one sees the chapters", () => {
  expect(names(" ")).toEqual(["How many must answer"]);
});

test("a notebook gives its sections, exercises, terms and the functions that it calls", () => {
  const cell = (id: string, kind: Cell["kind"], source: string): Cell => ({
    id,
    kind,
    source,
    metadata: {},
    outputs: [],
    executionCount: null,
  });
  const cells = [
    cell("text", "markdown", "## How a `lease` ends\n\nA **lease** is **42 ms** long. **It ends by itself.**"),
    cell("import", "code", 'import { show, simulate, type Run } from "distlab";'),
    cell("run", "code", "const run = simulate({ protocol });"),
    cell("exercise", "code", 'check("12-leader-election/fencing");'),
  ];
  const found = searchEntriesIn({ cells, metadata: {}, formatMinor: 5 });
  expect(found.map(({ kind, name, cell: at }) => [kind, name, at])).toEqual([
    ["section", "How a lease ends", "text"],
    ["exercise", "12-leader-election/fencing", "exercise"],
    ["term", "lease", "text"],
    ["function", "simulate", "run"],
    ["text", "How a lease ends", "text"],
  ]);
  expect(found.find(({ kind }) => kind === "term")?.detail).toBe("A lease is 42 ms long. It ends by itself.");
});

describe("in the course itself", () => {
  const root = join(import.meta.dirname, "../../..");
  let course: readonly SearchIndexEntry[];
  beforeAll(async () => {
    const chapters = await new CourseReader({ course: root, learner: join(root, "app/dist/nobody") }).chapters();
    course = await buildSearchIndex(chapters, join(root, "lib/dist"));
  });
  const found = (typed: string): readonly SearchIndexEntry[] => search(course, typed).entries;

  test("a word that only the text has is found, with the words around it", () => {
    const { detail } = found("kubernetes").find(({ kind }) => kind === "text")!;
    const snippet = snippetOf(detail, search(course, "kubernetes").words);
    expect(snippet.filter(({ isMatch: isFound }) => isFound).map(({ text }) => text)).toEqual([
      expect.stringMatching(/^Kubernetes/),
    ]);
    expect(snippet.length).toBeGreaterThan(10);
  });

  test("a question finds paragraphs about its subject, and the term that it asks for", () => {
    const [first, ...others] = found("how do I retry safely");
    expect(first!.detail).toMatch(/retr.*safe|safe.*retr/i);
    expect(others.slice(0, 5).filter(({ detail }) => /retr/i.test(detail))).not.toEqual([]);
    expect(found("what is a quorum?")[0]).toMatchObject({ kind: "term", name: "quorum" });
  });

  test.each([
    ["vega", 1, /^11-quorums .*Vega-Lite/],
    ["linearizable vs serializable", 1, /^10-cap Strict serializability /],
    ["kafka consumer lag", 3, /^22-logs-and-streams .*Kafka consumer/],
    ["why odd number of nodes", 1, /^14-raft-election How many servers\? .*odd number/],
    ["exactly once", 1, /^05-two-generals exactly once /],
    ["backpressure", 1, /^04-back-pressure /],
    ["double charge", 1, /charg\w+ .*twice/i],
    ["double spend", 1, /double.spend/i],
    ["DLQ", 1, /dead.letter/i],
    ["idempotency key", 1, /^05-two-generals /],
    ["k8s", 1, /Kubernetes/],
  ])("“%s” has its answer among the first %i", (typed, count, answer) => {
    const first = found(typed).slice(0, count);
    expect(first.map(({ chapter, name, detail }) => `${chapter} ${name} ${detail}`)).toContainEqual(
      expect.stringMatching(answer),
    );
  });

  test("a product that a short answer lists as an example is no term", () => {
    const termsFor = (word: string) =>
      found(word).flatMap(({ kind, name, chapter }) => (kind === "term" && name.includes(word) ? chapter : []));
    expect([termsFor("Kubernetes"), termsFor("Kafka")]).toEqual([["q-control-loop"], []]);
  });

  test("“lease” leads to its definitions, and not to “least”", () => {
    const leases = found("lease");
    expect(leases.slice(0, 2).map(({ kind, name }) => `${kind} ${name}`)).toEqual(Array(2).fill("term lease"));
    expect(leases.filter(({ name, detail }) => !/leas(?:e|ing)/i.test(`${name} ${detail}`))).toEqual([]);
  });

  test("each term comes with its sentence, and with the one before if it only gives the name", () => {
    const terms = course.filter(({ kind }) => kind === "term");
    expect(terms.filter(({ name, detail }) => !detail.includes(name))).toEqual([]);
    const source = "She sends it again. This is a **replay attack**.";
    const cells: Cell[] = [{ id: "a", kind: "markdown", source, metadata: {}, outputs: [], executionCount: null }];
    expect(searchEntriesIn({ cells, metadata: {}, formatMinor: 5 }).find(({ kind }) => kind === "term")?.detail).toBe(
      "She sends it again. This is a replay attack.",
    );
  });

  test("an exercise is found once, not again by its heading", () => {
    for (const { name, chapter } of course.filter(({ kind }) => kind === "exercise")) {
      const same = found(name).filter((one) => one.chapter === chapter);
      expect(
        same.filter((one) => one.kind === "exercise" && one.name === name),
        name,
      ).toHaveLength(1);
      expect(
        same.filter((one) => one.name.startsWith(`${name} · `)),
        name,
      ).toEqual([]);
    }
  });
});
