/**
 * What the library says of itself: every public name says what it means, and the examples in the comments compile, run
 * and give the values that stand behind their arrows.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { beforeAll, describe, expect, test } from "vitest";
import * as distlab from "distlab";
import { examplesIn, examplesOfPage, runExample } from "./doc-examples";
import { filesBelow } from "./tidy/source";

const root = fileURLToPath(new URL("../..", import.meta.url)).replace(/\/$/, "");

const files = filesBelow(root, "lib").filter((path) => path.endsWith(".ts") && !path.startsWith("lib/dist/"));
const read = (path: string): string => readFileSync(join(root, path), "utf8");
/** The protocol that lib/base/protocol.ts opens with. */
const opening = /```ts\n(.*?) \* ```/s.exec(read("lib/base/protocol.ts"))![1]!.replaceAll(/^ \*/gm, "");
const page = examplesOfPage();
const quick = [
  { of: "lib/base/protocol.ts", names: [], code: opening },
  ...files.flatMap((path) => examplesIn(path, read(path))),
  ...page.quick,
];
const examples = [...quick, ...page.slow];

/** The library's values that a text names in its imports. */
function importedIn(code: string): readonly string[] {
  const lists = [...code.matchAll(/import \{([^}]*)\} from "distlab"/g)].map(([, list]) => list!);
  return lists.flatMap((list) => list.match(/\w+/g) ?? []).filter((name) => name in distlab);
}

function codeOf(notebook: string): string {
  const { cells } = JSON.parse(read(notebook)) as { cells: { cell_type: string; source: string[] }[] };
  return cells.map(({ cell_type, source }) => (cell_type === "code" ? source.join("") : "")).join("\n");
}

/** Those that have no example, under any of their names. */
function lacking(names: readonly string[]): readonly string[] {
  const valueOf = (name: string): unknown => Reflect.get(distlab, name);
  const shown = new Set(examples.flatMap((example) => example.names).map(valueOf));
  return [...new Set(names)].filter((name) => !shown.has(valueOf(name)));
}

const samplePath = join(root, "test/examples.ts");

/** The library's own program, and all examples as one file of it. */
function programWith(sample: string): ts.Program {
  const { config } = ts.readConfigFile(join(root, "tsconfig.json"), ts.sys.readFile) as { config: unknown };
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
  const settings = { ...options, noUnusedLocals: false };
  const host = ts.createCompilerHost(settings);
  const { getSourceFile, fileExists } = host;
  host.fileExists = (name) => name === samplePath || fileExists.call(host, name);
  host.getSourceFile = (name, version, ...rest) =>
    name === samplePath ? ts.createSourceFile(name, sample, version) : getSourceFile.call(host, name, version, ...rest);
  return ts.createProgram([join(root, "lib/index.ts"), samplePath], settings, host);
}

let program: ts.Program;

beforeAll(() => {
  const names = Object.keys(distlab).filter((name) => name !== "default");
  const blocks = examples.map(
    ({ of, code }, index) => `// ${of}\nexport async function sample${index}(): Promise<void> {\n${code}\n}`,
  );
  const types = "AnyProtocol, Fault, NodeId, Protocol, RaftState, SequentialNode, StateOf, Steps, World";
  program = programWith(
    `import type { ${types} } from "distlab";\nimport { ${names.join(", ")} } from "distlab";\n${blocks.join("\n")}\n`,
  );
});

describe("examples", () => {
  test("there are some, and each compares at least one value", () => {
    expect(examples.length).toBeGreaterThan(50);
    expect(examples.filter(({ code }) => !/\/\/ (?:→|prints) /.test(code)).map(({ of }) => of)).toEqual([]);
  });

  test("all that a chapter or the tutorial imports has one", () => {
    const chapters = filesBelow(root, "notebooks").filter((path) =>
      /\/(?:\d\d-[^/]*|famous-failures)\.ipynb$/.test(path),
    );
    const own = ["docs/tutorial.md", "app/cli/template/protocol.test.ts", "app/cli/user-file/notebook.ts"];
    const used = [...chapters.map(codeOf), ...own.map(read)].flatMap(importedIn);
    expect(new Set(used).size).toBeGreaterThan(150);
    expect(lacking(used)).toEqual([]);
    expect(lacking(["explore", "traceFileName"])).toEqual(["traceFileName"]);
  });

  test("each section of the page uses the names in its heading", () => {
    const unused = [...page.quick, ...page.slow].flatMap(({ names, code }) =>
      names.filter((name) => !(name in distlab) || !new RegExp(`\\b${name}\\b`).test(code)),
    );
    expect(unused).toEqual([]);
  });

  test.each(quick)("$of gives what it says", async ({ code }) => {
    for (const [actual, expected] of await runExample(code)) expect(actual).toEqual(expected);
  });

  test("compile, strictly", () => {
    const sample = program.getSourceFile(samplePath)!;
    const faults = [...program.getSyntacticDiagnostics(sample), ...program.getSemanticDiagnostics(sample)];
    expect(faults.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, " "))).toEqual([]);
  });

  test("a wrong value would be seen, and so would a statement that has none", async () => {
    expect(await runExample("const one = 1;\none + one; // → 3")).toEqual([[2, 3]]);
    await expect(runExample("const one = 1; // → 1")).rejects.toThrow("no value before → 1");
  });
});

/** A whole module under one name is told about by the comment that it opens with. */
function opensWithComment(symbol: ts.Symbol): boolean {
  const [module] = symbol.declarations ?? [];
  return module !== undefined && ts.isSourceFile(module) && module.text.startsWith("/**");
}

describe("public names", () => {
  test("each says what it means", () => {
    const checker = program.getTypeChecker();
    const index = program.getSourceFile(join(root, "lib/index.ts"))!;
    const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(index)!);
    const silent = exported
      .map((symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol))
      .filter((symbol) => symbol.getDocumentationComment(checker).length === 0 && !opensWithComment(symbol))
      .map(
        (symbol) => `${symbol.name} (${symbol.declarations?.[0]?.getSourceFile().fileName.replace(`${root}/`, "")})`,
      );
    expect(exported.length).toBeGreaterThan(150);
    expect(silent).toEqual([]);
  });
});
