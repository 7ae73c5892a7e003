/** Which cells a cell needs, and which depend on it: cases on which other notebooks stumbled. */
import { expect, test } from "vitest";
import {
  dependents,
  emptyKernelValues,
  outdatedReasonOf,
  planOf,
  simulateCell,
  simulateFailedCell,
  fingerprintsOf,
  snapshots,
} from "../../../app/notebook/dependencies/analysis";
import type { CellCode, MutableKernelValues } from "../../../app/notebook/dependencies/analysis";

/** Cells A, B, C … in page order. */
const notebook = (...sources: string[]): CellCode[] =>
  sources.map((source, at) => ({ id: "ABCDEFGH".charAt(at), source }));
const edited = (cells: CellCode[], id: string, source: string) =>
  cells.map((cell) => (cell.id === id ? { ...cell, source } : cell));
/** What a kernel holds after these cells have run in this order. */
function kernel(cells: CellCode[], order = cells.map(({ id }) => id).join("")): MutableKernelValues {
  const values: MutableKernelValues = new Map();
  for (const id of order)
    simulateCell(
      values,
      cells.find((cell) => cell.id === id)!,
    );
  return values;
}

/** What runs when one presses Run, on a fresh kernel if none is given. */
const runs = (cells: CellCode[], id: string, values = emptyKernelValues) => planOf(cells, values, [id]).cells.join("");
const depend = (cells: CellCode[], id: string) => dependents(cells, id).join("");

test.each<[string, string[], string, string]>([
  ["a name", ["let a = 1", "a"], "B", "AB"],
  ["a name that only a function reads", ["let rate = 2", "const pay = (h: number) => h * rate", "pay(3)"], "C", "ABC"],
  ["a parameter of the same name", ["let n = 5", "[1, 2].map((n) => n * 2)"], "B", "B"],
  ["a parameter that hides a later name", ["const a = ((b: number) => b + 1)(1)", "const b = a"], "A", "A"],
  [
    "a name that an inner function declares for itself",
    [
      'const unit = "m"',
      'const f = () => { const g = () => { const unit = "s"; return unit; }; return unit + g(); }',
      "f()",
    ],
    "C",
    "ABC",
  ],
  ["a type", ["interface Point { x: number }", "const p: Point = { x: 1 }", "p.x"], "C", "ABC"],
  ["a type parameter", ["type T = string", "function id<T>(x: T): T { return x; }"], "B", "B"],
  ["the key of a mapped type", ["const k = 1", "type Flags = { [k in 'a' | 'b']: boolean }"], "B", "B"],
  ["a name with a dollar sign", ["const sum$ = 5", "sum$ + 1"], "B", "AB"],
  ["a property written short", ["const n = 5", "({ n })"], "B", "AB"],
  ["an object that ends a cell", ["const n = 5", "const m = 6", "{ first: n, second: m }"], "C", "ABC"],
  ["a property that is only called so", ["const n = 5", "({ n: 1 }).n"], "B", "B"],
  ["a pattern", ["const a = 5, b = { a: 1 }", "const { a: c } = b"], "B", "AB"],
  ["the names of a loop", ["const x = 5", "for (const x of [1]) console.log(x)"], "B", "B"],
  ["the error of a catch", ["const error = 5", "try { f() } catch (error) { console.log(error) }"], "B", "B"],
  ["sorting in place", ["const v = [3, 1]", "v.reverse()", "v[0]"], "C", "ABC"],
  ["a copy that sorts", ["const v = [3, 1]", "v.toReversed()", "v[0]"], "C", "AC"],
  ["another name for the same object", ["const v = [3, 1]", "const w = v", "w.push(2)", "v.length"], "D", "ABCD"],
  ["an object inside another", ["const v = [3]", "const box = { v }", "box.v.push(2)", "v.length"], "D", "ABCD"],
  ["a list of copies", ["const v = [3]", "const w = v.map((x) => x)", "w.push(2)", "v.length"], "D", "AD"],
  [
    "a function that changes what it gets",
    ["const v = [3]", "const add = (to: number[]) => to.push(1)", "add(v)", "v"],
    "D",
    "ABCD",
  ],
  [
    "a function that only reads",
    ["const v = [3]", "const first = (of: number[]) => of[0]", "first(v)", "v"],
    "D",
    "AD",
  ],
  [
    "a function that changes what it knows",
    ["const v = [3]", "const add = () => v.push(1)", "add()", "v"],
    "D",
    "ABCD",
  ],
  ["a method that is not known", ["const clock = new Clock()", "clock.tick()", "clock"], "C", "ABC"],
  [
    "a helper that hands its argument to the library's methods",
    ['import { figure } from "distlab"; const run = {}', "const end = (of) => figure.moment(of)", "end(run)", "run"],
    "D",
    "AD",
  ],
  [
    "a method that only reads its argument",
    ["const v = [3]", "const tools = { first: (of) => of[0] }", "tools.first(v)", "v"],
    "D",
    "AD",
  ],
  [
    "a method that changes its argument",
    ["const v = [3]", "const tools = { grow: (of) => of.push(1) }", "tools.grow(v)", "v"],
    "D",
    "ABCD",
  ],
  ...[
    ["add(w, v)", "ABCD"],
    ["add(v, w)", "AD"],
    ["add(...[w, v])", "ABCD"],
    ["forward(v, w)", "ABCD"],
    ["forward(w, v)", "AD"],
  ].map(([call, expected]): [string, string[], string, string] => [
    `a function that changes one of its arguments: ${call}`,
    [
      "const v = [3], w = [4]",
      "const add = (from, to) => to.push(from[0]); const forward = (to, from) => add(from, to)",
      call!,
      "v",
    ],
    "D",
    expected!,
  ]),
  ["changes through a loop", ["const all = [{ n: 1 }]", "for (const one of all) one.n += 1", "all[0].n"], "C", "ABC"],
  [
    "changes inside a callback",
    ["const all = [{ n: 1 }]", "all.forEach((one) => { one.n = 2; })", "all[0].n"],
    "C",
    "ABC",
  ],
  ["an assignment", ["let n = 1", "n += 1", "n"], "C", "ABC"],
  ["a text, which no use can change", ['const t = "a b"', 't.split(" ").reverse()', "t.length"], "C", "AC"],
  [
    "the library, which changes nothing",
    ['import { simulate, show } from "distlab"; const o = {}', "show(simulate(o))", "o"],
    "C",
    "AC",
  ],
  ["a class declared again", ["class Post { title = '' }", "class Post { likes = 0 }", "new Post().likes"], "C", "BC"],
  ["a name declared again", ["const part = [1]", "const part = [1, 2]", "part.length"], "C", "BC"],
  ["a slow cell that is not needed", ["await wait(60000)", 'const u = "x"', "u"], "C", "BC"],
  [
    "a function that is used above its declaration",
    ["twice(2); function twice(n: number) { return n * f; }"],
    "A",
    "A",
  ],
  [
    "functions that call each other",
    ["const odd = (n) => even(n - 1)", "const even = (n) => odd(n - 1)", "odd(3)"],
    "C",
    "ABC",
  ],
  [
    "a module that is a cell",
    ["/** @module words */\nexport const w = 1", 'import { w } from "./words"; w'],
    "B",
    "AB",
  ],
])("needs: %s", (_, sources, id, expected) => {
  expect(runs(notebook(...sources), id)).toBe(expected);
});

test("a diamond has no cycle, and each cell runs once, in page order", () => {
  const cells = notebook("let w = 2", "const area = w * w", "const edge = w * 4", "area + edge");
  expect(depend(cells, "A")).toBe("BCD");
  expect(runs(edited(cells, "A", "let w = 3"), "D", kernel(cells))).toBe("ABCD");
});

test("only what uses a name depends on it", () => {
  const cells = notebook("let n = 5", "[1, 2].map((n) => n * 2)", "n");
  expect(depend(cells, "A")).toBe("C");
  const slow = notebook("let x = 1", "await wait(60000); x", "const y = x", "y");
  expect(depend(slow, "A")).toBe("BCD");
  expect(depend(slow, "D")).toBe("");
});

test("a hidden dependency stands in the cell's metadata", () => {
  const cells = notebook("writeFile()", "readFile()");
  expect(runs(cells, "B")).toBe("B");
  expect(runs([cells[0]!, { ...cells[1]!, needs: ["A"] }], "B")).toBe("AB");
});

test("a name that a cell further down has declared again is made anew", () => {
  const before = notebook("let seats = 4", "const rows = 1; seats * rows", "let seats = 9", "seats");
  const cells = edited(before, "B", "const rows = 2; seats * rows");
  expect(runs(cells, "B", kernel(before))).toBe("AB");
  const after = kernel(before, "ABCAB");
  expect(runs(cells, "D", after)).toBe("CD");
});

test("what has been changed is made anew before it is changed again", () => {
  const before = notebook('const queue = ["a", "b", "c"]', "queue.shift()", "queue.length");
  const cells = edited(before, "B", "queue.splice(0, 2)");
  expect(runs(cells, "B", kernel(before))).toBe("AB");
  expect(runs(cells, "C", kernel(before))).toBe("ABC");
  const counter = notebook("let n = 0", "n += 1", "n");
  expect(runs(counter, "B", kernel(counter))).toBe("AB");
  expect(runs(counter, "C", kernel(counter))).toBe("C");
});

test("a cell of which only an import is needed does not run for it", () => {
  const cells = notebook(
    'import { join as together } from "node:path"; await wait(60000)',
    'import type { Stats } from "node:fs"; import * as os from "node:os"; const n = 1',
    'together("a", os.tmpdir()); let s: Stats',
    "n",
  );
  const imports = [
    'import { join as together } from "node:path";',
    'import * as os from "node:os";',
    'import type { Stats } from "node:fs";',
  ];
  expect(planOf(cells, emptyKernelValues, ["C"])).toEqual({
    imports: imports.join("\n"),
    cells: ["C"],
    namesToForget: [],
  });
  expect(planOf(cells, emptyKernelValues, ["D"])).toEqual({ imports: "", cells: ["B", "D"], namesToForget: [] });
  expect(planOf(cells, kernel(cells, "AB"), ["C"])).toEqual({ imports: "", cells: ["C"], namesToForget: [] });
});

test("a function's names must exist where it is declared, though their values count only where it is called", () => {
  const cells = notebook("let rate = 2", "const pay = (hours: number) => hours * rate", "pay(3)");
  expect(runs(cells, "B")).toBe("AB");
  expect(marks(cells, edited(cells, "A", "let rate = 3"))).toBe("AC");
  expect(runs(edited(cells, "A", "let rate = 3"), "B", kernel(cells))).toBe("B");
  const imports = notebook('import { join } from "node:path"; slow()', 'const path = () => join("a")');
  expect(planOf(imports, emptyKernelValues, ["B"])).toEqual({
    imports: 'import { join } from "node:path";',
    cells: ["B"],
    namesToForget: [],
  });
});

test("nothing above runs that is there already", () => {
  const cells = notebook('const hi = () => "hi"', "hi()");
  expect(runs(cells, "B", kernel(cells, "A"))).toBe("B");
});

/** The cells whose results would be others than they were. */
function marks(before: CellCode[], after: CellCode[]) {
  const [old, now] = [snapshots(before), snapshots(after)];
  return after.flatMap(({ id }) => (old.get(id)!.fingerprint === now.get(id)!.fingerprint ? [] : [id])).join("");
}

test("an edit marks what depends on it, and undoing the edit leaves no mark", () => {
  const cells = notebook("const a = 1", "a", "console.log(2)");
  expect(marks(cells, edited(cells, "A", "const a = 2"))).toBe("AB");
  expect(marks(cells, edited(cells, "A", "const a = 1"))).toBe("");
  expect(marks(cells, edited(cells, "A", "// one\nconst a = 1"))).toBe("");
});

test("one more import, or one more line, marks nothing that does not use it", () => {
  const cells = notebook('import { join } from "node:path"', 'join("a", "b")');
  expect(marks(cells, edited(cells, "A", 'import { join, sep } from "node:path"'))).toBe("A");
  const lines = notebook("const a = 1; console.log(1)", "a");
  expect(marks(lines, edited(lines, "A", "const a = 1; console.log(2)"))).toBe("A");
});

test("another value of a control marks what depends on it, and not the rest of its cell", () => {
  const cells = notebook('import { slider } from "distlab"', "const k = slider(0.3); const m = 1", "k", "m");
  expect(
    marks(
      cells,
      cells.map((cell) => (cell.id === "B" ? { ...cell, given: "0.4" } : cell)),
    ),
  ).toBe("BC");
});

/** Cells A to D, of which the reader has added B and C. */
const withExperiments = (first: string, second = "show(store)"): CellCode[] =>
  notebook(
    "let runs = 0; const store = { keys: [] }; const fill = (to) => { to.keys.push(++runs); };",
    first,
    second,
    "show(store, runs)",
  ).map((cell) => ({ ...cell, isAdded: "BC".includes(cell.id) }));

test.each([
  ["fill(store)", "AD"],
  ["store.restart()", "AD"],
  ["store.all().sort()", "AD"],
  ["const mine = { ...store }; mine.name = 'mine'; fill(mine)", "AD"],
  ["const result = play(store); result.events.sort()", "AD"],
  ["runs = 5", "ABD"],
  ["const store = {}", "ABD"],
  ["store.keys.push(1)", "ABD"],
  ["const same = store; same.keys = []", "ABD"],
  ["const reset = () => { runs = 5; }; reset()", "ABD"],
])("the course's cell needs an added one only for what it plainly changes: %s", (source, expected) => {
  expect(runs(withExperiments(source), "D")).toBe(expected);
});

test("what an added cell may have changed holds for later added cells, and is made anew for the course's", () => {
  const cells = withExperiments("fill(store)");
  expect([runs(cells, "C"), depend(cells, "B")]).toEqual(["ABC", "C"]);
  expect(runs(cells, "C", kernel(cells, "AB"))).toBe("C");
  expect(runs(cells, "D", kernel(cells, "AB"))).toBe("AD");
  expect(runs(cells, "D", kernel(cells, "ABA"))).toBe("D");
  const interrupted = kernel(cells, "A");
  simulateFailedCell(interrupted, cells[1]!);
  expect([runs(cells, "D", interrupted), runs(cells, "C", interrupted)]).toEqual(["AD", "ABC"]);
  // "Run all" leaves no result out of date.
  expect(simulateCell(kernel(cells, "ABC"), cells[3]!).fingerprint).toBe(snapshots(cells).get("D")!.fingerprint);
});

test.each([
  "for (const one of Object.values(all)) one.loss = 0",
  "for (const [, one] of Object.entries(all)) (one as any).loss = 0",
  "Object.values(all).forEach((one) => { one.loss = 0; })",
  "for (const one of [all.lossy]) one.loss = 0",
  "const [one] = Object.values(all); one.loss = 0",
  "const one = Object.values(all)[0]!; one.loss = 0",
  "{ const one = Object.values(all).find(Boolean); one.loss = 0; }",
])("a change of an element does not stay in the kernel unnoticed: %s", (source) => {
  const cells = notebook("const all = { lossy: { loss: 1 } }", source, "show(all)");
  expect(depend(cells, "B")).toBe("C");
  const added = cells.map((cell) => ({ ...cell, isAdded: cell.id === "B" }));
  expect(runs(added, "C", kernel(added, "AB"))).toBe("AC");
});

test("a name that a later cell declares again reaches the functions of its first cell", () => {
  const helpers = "const rate = 1; function inner() { return rate; } function outer() { return inner(); }";
  for (const again of ["const rate = 2", "let rate = 2", "function inner() { return 0; }", "rate = 2"]) {
    const cells = notebook(helpers, again, "outer()");
    expect([depend(cells, "B"), runs(cells, "C"), runs(cells, "C", kernel(cells, "ABA"))]).toEqual(["C", "ABC", "BC"]);
    // Without the later cell, the first one has to declare the name again.
    expect(runs(cells.toSpliced(1, 1), "C", kernel(cells))).toBe("AC");
  }
});

test("a function keeps what its own cell imports, when a later cell declares the name", () => {
  const helper = 'import { tell } from "distlab"; const story = () => tell()';
  const cells = notebook(helper, "const other = () => tell()", "const tell = 1", "story()", "other()");
  expect([depend(cells, "C"), runs(cells, "D")]).toEqual(["E", "AD"]);
  const expected = snapshots(cells.toSpliced(2, 1)).get("D")!.fingerprint;
  for (const order of ["A", "ABC", "CA", "ABCA"]) {
    expect(runs(cells, "D", kernel(cells, order))).toBe("D");
    expect(simulateCell(kernel(cells, order), cells[3]!).fingerprint).toBe(expected);
  }
});

test("an object keeps its history when something in it is changed under another name", () => {
  const cells = notebook("const a = []", "const box = { a, size: 1 }", "box.size *= 2", "a.push(1)", "show(box)");
  expect([depend(cells, "B"), runs(cells, "E")]).toEqual([expect.stringContaining("E"), "ABCDE"]);
  for (const changed of [edited(cells, "B", "const box = { a, size: 5 }"), edited(cells, "C", "box.size *= 3")]) {
    const expected = snapshots(changed).get("E")!.fingerprint;
    expect(expected).not.toBe(snapshots(cells).get("E")!.fingerprint);
    const values = kernel(cells);
    const order = runs(changed, "E", values);
    const results = changed.filter(({ id }) => order.includes(id)).map((cell) => simulateCell(values, cell));
    expect(results.at(-1)!.fingerprint).toBe(expected);
  }
});

test("a mark says why", () => {
  const cells = notebook("let a = 1", "const b = a", "b", "console.log(0)");
  const seen = new Map([...snapshots(cells)].map(([id, snapshot]) => [id, fingerprintsOf(snapshot)]));
  const now = snapshots(edited(cells, "A", "let a = 2"));
  const reasons = [..."ABCD"].map((id) => outdatedReasonOf(seen.get(id)!, now.get(id)!));
  expect(reasons).toEqual([
    { kind: "edited" },
    { kind: "changed", name: "a", cell: "A" },
    { kind: "changed", name: "b", cell: "B" },
    null,
  ]);
  const early = notebook("late", "const late = 1");
  const snapshot = simulateCell(kernel(early, "B"), early[0]!);
  expect(outdatedReasonOf(fingerprintsOf(snapshot), snapshots(early).get("A")!)).toEqual({
    kind: "not above",
    name: "late",
  });
});

test("a cell that failed has declared nothing, and may have changed what it uses", () => {
  const cells = notebook("const n = 1; const v = [n]", "v.push(2); const n = f()", "n", "v");
  const values = kernel(cells, "A");
  simulateFailedCell(values, cells[1]!);
  const onlyAbove = cells.filter(({ id }) => id !== "B");
  expect(runs(onlyAbove, "C", values)).toBe("C");
  expect(runs(onlyAbove, "D", values)).toBe("AD");
});

test("unfinished code is no reason to fail", () => {
  for (const source of [
    "const {",
    "f(",
    "import {",
    "class",
    "for (",
    "x.",
    "`${",
    "type A =",
    "a ? b",
    "({",
    "=> 1",
  ]) {
    expect(runs(notebook("const x = 1", source), "B")).toMatch(/B$/);
  }
});

test("a name that nobody declares any more is gone, with what uses it; others stay", () => {
  const cells = notebook("const a = 1", "const f = () => a", "const g = () => 2", "f() + g()", "const below = 3");
  const held = kernel(cells);
  const plan = (now: CellCode[], id: string) => planOf(now, held, [id]);
  expect(plan(cells, "D")).toEqual({ imports: "", cells: ["D"], namesToForget: [] });
  const renamed = edited(cells, "A", "const z = 1");
  // B must run again: it would not compile.
  expect(plan(renamed, "D")).toEqual({ imports: "", cells: ["B", "D"], namesToForget: ["f", "a"] });
  expect(plan(edited(renamed, "D", "g()"), "D")).toEqual({ imports: "", cells: ["D"], namesToForget: [] });
  // What a cell below declares is not there yet.
  expect(plan(edited(cells, "A", "const a = below"), "A")).toEqual({
    imports: "",
    cells: ["A"],
    namesToForget: ["below"],
  });
});

test("a value that was changed through another name still needs the cell that declares it", () => {
  const cells = notebook("const list = [1];", "const holder = { list };", "list.push(2);", "console.log(holder);");
  expect(planOf(cells, emptyKernelValues, ["D"]).cells).toEqual(["A", "B", "C", "D"]);
});

test.each([
  "const b = /* c */ a",
  "const b = // c\n a",
  "for (const b of /* c */ a) {}",
  "new /* c */ a()",
  "const b = { a /* c */ }",
])("a comment hides no dependency: %s", (source) => {
  expect(runs(notebook("const a = []", source), "B")).toBe("AB");
});

test("a comment hides no mutation", () => {
  expect(runs(notebook("const a = {}", "Object.assign(/* c */ a, { x: 1 })", "a"), "C")).toBe("ABC");
});
