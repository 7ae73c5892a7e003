/** What a cell gives back: values, bundles, displays, streams; and how cells see each other. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { errorOf, plain, printed, useKernel, valueText, whenReady } from "./support";

const kernel = useKernel();
const run = (code: string) => kernel().execute(code);

describe("a cell's last value", () => {
  test("is an execute_result with the cell's number", async () => {
    const result = await run("const one = 1;\none + 1");
    expect(result.outputs).toEqual([
      {
        output_type: "execute_result",
        data: { "text/plain": "2" },
        metadata: {},
        execution_count: result.executionCount,
      },
    ]);
  });

  test("is shown after an await, too", async () => {
    expect(valueText(await run("await Promise.resolve([1, { a: 2 }])"))).toBe("[ 1, { a: 2 } ]");
  });

  test("is not shown when it is undefined, null or not an expression", async () => {
    for (const code of ["undefined", "null", "const nothing = 1", "type Name = string;", ""]) {
      expect(await run(code)).toMatchObject({ status: "ok", outputs: [] });
    }
  });

  test("is a string as it is, like stock tslab prints it", async () => {
    expect(valueText(await run('"a\\nb"'))).toBe("a\nb");
  });

  test("is drawn by its own toMimeBundle", async () => {
    const { outputs } = await run('({ toMimeBundle: () => ({ "text/plain": "x", "image/svg+xml": "<svg/>" }) })');
    expect(outputs).toMatchObject([{ data: { "text/plain": "x", "image/svg+xml": "<svg/>" }, metadata: {} }]);
    const withMetadata = await run('({ toMimeBundle: () => ({ data: { "text/plain": "x" }, metadata: { a: 1 } }) })');
    expect(withMetadata.outputs).toMatchObject([{ data: { "text/plain": "x" }, metadata: { a: 1 } }]);
  });

  test("fails the cell when it cannot be drawn", async () => {
    expect(errorOf(await run('({ toMimeBundle() { throw new RangeError("no") } })')).ename).toBe("RangeError");
    expect(errorOf(await run('({ toMimeBundle: () => "text" })')).evalue).toContain("toMimeBundle() gave 'text'");
    expect(errorOf(await run('({ toMimeBundle: () => ({ "text/plain": 1n }) })')).ename).toBe("TypeError");
  });

  test("is cut when its text is longer than a cell may print", async () => {
    const text = String(valueText(await run('"é".repeat(1_000_000)')));
    expect(Buffer.byteLength(text)).toBeLessThan(1_000_200);
    expect(text).toMatch(/^é+\n\[This value's text is 2 MB long; the rest is left out\.\]$/);
  });
});

describe("displays", () => {
  test("come in the order in which things were printed and displayed", async () => {
    const { outputs } = await run(
      'import { display } from "tslab";\nconsole.log("1"); display.html("<b>2</b>"); console.error("3"); "4"',
    );
    expect(outputs.map((output) => output.output_type)).toEqual(["stream", "display_data", "stream", "execute_result"]);
    expect(outputs[1]).toEqual({ output_type: "display_data", data: { "text/html": "<b>2</b>" }, metadata: {} });
  });

  test("can be replaced", async () => {
    const { outputs } = await run(
      'import { newDisplay } from "tslab";\nconst shown = newDisplay(); shown.text("old"); console.log("-"); shown.text("new");',
    );
    expect(outputs).toMatchObject([{ data: { "text/plain": "new" } }, { text: "-\n" }]);
  });

  test("can be a bundle, through the function that stock tslab has for it", async () => {
    const { outputs } = await run(
      'require("tslab/dist/jupyter").lastWriteDisplayData({ data: { "text/plain": "a", "text/html": "b" }, metadata: {}, transient: {} }, false)',
    );
    expect(outputs).toMatchObject([{ output_type: "display_data", data: { "text/plain": "a", "text/html": "b" } }]);
  });
});

describe("streams", () => {
  test("keep what is written in pieces together, characters included", async () => {
    const result = await run(
      'const bytes = Buffer.from("ä€"); for (const byte of bytes) process.stdout.write(Uint8Array.of(byte)); process.stdout.write("YQ==", "base64");',
    );
    expect(printed(result)).toBe("ä€a");
  });

  test("call back when they have taken the text", async () => {
    const result = await run('await new Promise((done) => process.stdout.write("x", () => done("written")))');
    expect(valueText(result)).toBe("written");
  });

  test("show what is printed before a cell begins to compute", async () => {
    const folder = mkdtempSync(join(tmpdir(), "distlab-test-"));
    const path = JSON.stringify(join(folder, "heard"));
    // The loop ends only because its output has been heard.
    const code = `import { existsSync } from "node:fs";\nconsole.log("1"); console.log("ready"); while (!existsSync(${path}));`;
    await whenReady(kernel(), code, () => writeFileSync(JSON.parse(path) as string, ""));
    rmSync(folder, { recursive: true });
  });
});

describe("cells", () => {
  test("can rename a field of an earlier cell's value when they destructure it", async () => {
    await run("const point = { x: 1, inner: { y: 2 } };");
    expect(valueText(await run("const { x: left, inner: { y: top = 0 } } = point; left + top"))).toBe("3");
  });

  test("see variables, types, functions and imports of the cells before", async () => {
    await run(
      'import { join } from "node:path";\ntype Pair = [number, number];\nlet count = 1;\nfunction add(pair: Pair) { return pair[0] + pair[1] + count; }',
    );
    await run("count += 1;");
    expect(valueText(await run('const pair: Pair = [1, 2]; join("a", String(add(pair) + count))'))).toMatch(/^a.\d$/);
  });

  test("may declare a name again, with another type", async () => {
    await run("const again = 1;");
    await run('const again = "text";');
    expect(valueText(await run("again.toUpperCase()"))).toBe("TEXT");
    await run('import * as again from "node:os";');
    expect(valueText(await run("typeof again.cpus"))).toBe("function");
  });

  test("declare nothing when they fail, and leave the old values", async () => {
    await run("const kept = 1;");
    expect(errorOf(await run('const kept = "new"; const lost = 2; throw new Error("no");')).evalue).toBe("no");
    expect(valueText(await run("kept + 1"))).toBe("2");
    expect(errorOf(await run("lost")).evalue).toContain("Cannot find name 'lost'");
  });

  test("import the course's library and each other's modules", async () => {
    expect(valueText(await run('import * as distlab from "distlab";\ntypeof distlab'))).toBe("object");
    expect(await run("/** @module helper */\nexport const help = (n: number) => n * 2;")).toMatchObject({
      status: "ok",
    });
    expect(valueText(await run('import { help } from "./helper";\nhelp(21)'))).toBe("42");
  });

  test("are strict: null is checked, and a frozen object refuses to be written", async () => {
    expect(errorOf(await run("const text = null as number | null;\ntext + 1")).evalue).toBe(
      "2:1 - 'text' is possibly 'null'.",
    );
    const frozen = await run("const frozen = Object.freeze({ a: 1 }) as { a: number };\nfrozen.a = 2;");
    expect(errorOf(frozen).evalue).toContain("Cannot assign to read only property");
  });

  test("may loop over awaits at the top level", async () => {
    const result = await run("for await (const value of [1, Promise.resolve(2)]) console.log(value);");
    expect(printed(result)).toBe("1\n2\n");
  });

  test("loop over top-level variables at the speed of a function", async () => {
    const loop = "for (let step = 0; step < 1_000_000; step += 1) total += step;";
    const timed = (what: string) => `{ const start = performance.now(); ${what} ms.push(performance.now() - start); }`;
    await run("let total = 0; let ms: number[] = [];");
    await run(`function inside() { let total = 0; ${loop} return total; }`);
    const fastest = async (what: string) => {
      await run("ms = [];");
      // A round that another process held up tells nothing: the fastest of eight is compared.
      for (let round = 0; round < 8; round += 1) await run(timed(what));
      return Number(valueText(await run("Math.min(...ms)")));
    };
    // Through tslab's own proxy the factor is near 400.
    expect((await fastest(loop)) / (await fastest("inside();"))).toBeLessThan(60);
  });

  test.each([
    ["[1, null, 3].filter((x) => x !== null).map((x) => x + 1)", "[ 2, 4 ]"],
    ["[2, 1].toSorted().with(0, 5).findLast((x) => x > 1)", "2"],
    ["function double(x) { return x * 2; }\nconst doubled = [];\ndoubled.push(double(4));\ndoubled", "[ 8 ]"],
    ["let closed = 0;\n{ await using file = { [Symbol.dispose]: () => void closed++ }; }\nclosed", "1"],
    ["using lock = { size: 2, [Symbol.dispose]: () => void closed++ };\nlock.size + closed", "3"],
    ["await using link = { [Symbol.asyncDispose]: async () => void closed++ };\n[lock.size, closed]", "[ 2, 2 ]"],
    ['const counts = {};\nfor (const kind of ["a", "a"]) counts[kind] = (counts[kind] ?? 0) + 1;\ncounts', "{ a: 2 }"],
    ["const seen = [];\n[1].forEach((n) => seen.push(n));\nconst copySeen = () => [...seen];\ncopySeen()", "[ 1 ]"],
    ["new Map([[1, 2]]).keys().next().value.toFixed(1)", "1.0"],
    ['/[\\p{L}--a]/v.test("b")', "true"],
  ])("understand %j", async (code, expected) => {
    const result = await run(code);
    expect([printed(result), valueText(result)]).toEqual(["", expected]);
  });

  test("cannot end the kernel", async () => {
    const error = errorOf(await run('console.log("before");\nprocess.exit(3);\nconsole.log("after");'));
    expect(error.ename).toBe("ProcessExit");
    expect(error.evalue).toContain("process.exit(3) was called");
    expect(plain(error.traceback.join("\n"))).toContain("at cell [");
    for (const code of [
      "process.abort()",
      "(process as unknown as { reallyExit(code: number): void }).reallyExit(0)",
    ]) {
      expect(errorOf(await run(code)).ename).toBe("ProcessExit");
    }
    expect(valueText(await run("40 + 2"))).toBe("42");
  });
});

describe("a property whose name is also a variable of an earlier cell", () => {
  test("can be written in short: in objects, nested, in functions, and where an object is taken apart", async () => {
    await run(
      "const early = 5;\nlet changed = 1;\nfunction twice(given: { early: number }) { return given.early * 2; }",
    );
    expect(valueText(await run("({ early })"))).toBe("{ early: 5 }");
    expect(valueText(await run("[1].map(() => ({ deep: { early } }))[0]"))).toBe("{ deep: { early: 5 } }");
    expect(valueText(await run("twice({ early })"))).toBe("10");
    expect(valueText(await run("{ const early = 7; twice({ early }); }\ntwice({ early })"))).toBe("10");
    expect(valueText(await run("({ changed } = { changed: 3 });\nchanged"))).toBe("3");
    const given = "const empty: { changed?: number } = {};\n({ changed = 4 } = empty);\nchanged";
    expect(valueText(await run(given))).toBe("4");
  });

  test("an error beside it is at its line", async () => {
    await run("const early = 5;");
    const { traceback } = errorOf(await run("const all = { early };\nthrow new Error(`with ${all.early}`);"));
    expect(plain(traceback.join("\n"))).toContain("> 2 |");
  });
});
