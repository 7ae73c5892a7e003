/** The workbench's logic: specifications, versions, the chart of attempts, definitions and values. */
import { parser } from "@lezer/javascript";
import { expect, test } from "vitest";
import { type Cell } from "../../../app/notebook/notebook";
import { attemptsChart } from "../../../app/page/model/attempts-chart";
import { definitionOf, nameAt, describeValueInStep } from "../../../app/page/model/resolve-name";
import { specificationCells, stageSpecification } from "../../../app/page/model/lab-specification";
import { emptyRecord } from "../../../app/work/attempt-record";
import { standingOf } from "../../../app/work/standing";
import { failing, passing, resultOf } from "../../grading/answers/results";

test("a stage's specification is its section, its row of a table, or else the task", () => {
  const source =
    "## Stage 1: a\n\nOne.\n```sh\n# note\n```\n### Rules\nMore.\n## Stage 20\n| stage | faults |\n|---|---|\n| 2 | loss |";
  expect([1, 2, 3].map((stage) => stageSpecification([{ source }], stage, "Task."))).toEqual([
    "One.\n```sh\n# note\n```\n### Rules\nMore.",
    "**Faults:** loss\n\nTask.",
    "Task.",
  ]);
});

test("a lab's text begins after the exercise before it, and the last lab's goes on to its last stage", () => {
  const sources = [
    "Intro",
    'check("24-a/one")',
    "Rules",
    "run()",
    'check("24-a/two")',
    "## Stage 1",
    "## Stage 2",
    "End",
  ];
  const cells = sources.map(
    (source, at) => ({ id: `${at}`, kind: source.endsWith(")") ? "code" : "markdown", source, metadata: {} }) as Cell,
  );
  expect(["1", "4", "none"].map((id) => specificationCells(cells, id).map(({ source }) => source))).toEqual([
    ["Intro"],
    ["Rules", "## Stage 1", "## Stage 2"],
    [],
  ]);
});

// A letter is a version, and a digit the number of stages that it passed.
test.each([
  ["a0", undefined, false],
  ["a0 b1", "b", true],
  ["a0 b1 b1", "b", false],
  ["a0 b1 c1", "b", false],
  ["a3 b3 c2", "b", false],
  ["a3 b2 c3", "a", false],
  ["a2 b3 b2", "a", false],
])("after the checks %s, the version to compare with is %s, and the stage is new: %s", (checks, version, isNew) => {
  const checked = checks.split(" ").map((one) => ({ fingerprint: one[0]!, stagesPassed: Number(one[1]) }));
  const stages = [1, 2, 3, 4].map((number) => ({
    title: "",
    hints: [],
    passed: number <= checked.at(-1)!.stagesPassed,
  }));
  const last = { at: "", version: "", result: resultOf([failing("fails")], { stages }) };
  const { isStageNew, milestone } = standingOf(
    { form: "lab", maxScore: 1, hints: [], stages },
    { ...emptyRecord, last, checked },
    null,
  );
  expect([milestone?.fingerprint, isStageNew]).toEqual([version, isNew]);
});

test("each attempt is a point of cost against time, also far above par", () => {
  const attempt = (cost: number, time: number) => ({
    at: "",
    measures: [
      { name: "messages", unit: "", par: 20, value: cost },
      { name: "longest", unit: "ms", par: 2000, value: 2 * time },
      { name: "median", unit: "ms", par: 400, value: time },
    ],
  });
  const attempts = [attempt(600, 100), attempt(12, 900)];
  const check = { name: "", kind: "seeds", points: 0, maxPoints: 1, passed: false, message: "" } as const;
  expect(attemptsChart({ attempts, checks: [{ ...check, ...attempts[1]! }] })).toMatchObject({
    data: {
      values: [
        { x: 100, y: 600, attempt: "1" },
        { x: 900, y: 12, attempt: "now" },
      ],
    },
    encoding: { x: { title: "median (ms)" }, y: { scale: { type: "log" } } },
  });
});

test("the green area ends at par on both axes, of the measures that miss it", () => {
  const measures = [
    { name: "messages", unit: "messages", par: 20, value: 20 },
    { name: "size", unit: "bytes", par: 30, value: 600 },
    { name: "median", unit: "ms", par: 400, value: 100 },
  ];
  const chartOf = (count: number) => attemptsChart({ checks: [passing("", { measures: measures.slice(0, count) })] });
  const withArea = (area: object) => [{ data: { values: [area] } }, {}, {}, {}];
  expect(chartOf(3)).toMatchObject({
    encoding: {
      x: { scale: { type: "linear", domain: [0, expect.closeTo(460)] } },
      y: { title: "size (bytes)", scale: { domain: [15, 1200] } },
    },
    layer: withArea({ x: 400, y: 30, x2: 0, y2: 15 }),
  });
  expect(chartOf(1)).toMatchObject({
    data: { values: [{ x: 1, y: 20, attempt: "now" }] },
    encoding: { x: { title: "attempt" }, y: { title: "messages" } },
    layer: withArea({ x: 2, y: 20 }),
  });
  expect(chartOf(0)).toBeNull();
});

const code = `type Entry = { term: number };
const index = 0;
class Server {
  constructor(private s: State) {}
  save() { return index; }
  append(m: Message, entry: Entry) {
    const { log } = this.s;
    for (const index of m.entries) send({ index }, entry.term, m.entries.length);
    this.save(log, this.s.commit, other.commit);
  }
}
const server = () => ({ onTimer(memory) { memory.log.pop(); } });`;
const tree = parser.configure({ dialect: "ts" }).parse(code);
const nameBefore = (text: string) => nameAt(tree, code.indexOf(text))!;

test.each([
  ["index; }", 2],
  ["index }, entry", 8],
  ["Entry) {", 1],
  ["save(log", 5],
  ["log, this", 7],
  ["term, m", 1],
  ["s.commit", 4],
  ["m.entries)", 6],
  ["send(", undefined],
])("the name at %j is defined in line %s", (text, line) => {
  const found = definitionOf(tree, code, nameBefore(text));
  expect(found && code.slice(0, found.from).split("\n").length).toBe(line);
});

test.each([
  ["index }, entry", ["index = 7"]],
  ["index; }", []],
  ["length)", ["m.entries.length = 2"]],
  ["commit, other", ["state.commit = 1 before this step", "state.commit becomes 2"]],
  ["commit);", []],
  ["memory.log", ["The state before this step:", "commit = 1", "log = []"]],
  ["log.pop", ["state.log = [] before this step", "state.log[0] is removed"]],
])("the name at %j shows %j", (text, expected) => {
  const step = {
    locals: ["append: index = 7", "append: m = { entries: [{ term: 1 }, null] }"],
    stateNames: ["onTimer: memory"],
    state: ["commit = 1", "log = []"],
    changes: [
      { field: "commit", before: "1", after: "2" },
      { field: "committed", before: "1", after: "3" },
      { field: "log[0]", before: "1", after: null },
    ],
  };
  expect(describeValueInStep(tree, code, nameBefore(text), step)).toEqual(expected);
});
