/**
 * What a notebook sees of the built library: declarations that the TypeScript inside tslab understands, and an import
 * that does not load what a cell may never need.
 */
import { spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type TypeScript from "typescript";
import { describe, expect, test } from "vitest";
import { filesBelow } from "../../repository/tidy/source";

const root = fileURLToPath(new URL("../../..", import.meta.url)).replace(/\/$/, "");
const require = createRequire(import.meta.url);
const tslabTypescript = "@tslab/typescript-for-tslab";
const ts = require(tslabTypescript) as typeof TypeScript;
const library = dirname(require.resolve(tslabTypescript));

const declarations = readDeclarations();

function readDeclarations(): string[] {
  // `dist` is left out of what the tidy rules look at, but not below it.
  return filesBelow(root, "lib/dist")
    .filter((path) => path.endsWith(".d.ts"))
    .map((path) => join(root, path));
}

/** The options of tslab's own converter, but for the checking of declarations, which it leaves out. */
function options(strict: boolean): TypeScript.CompilerOptions {
  return {
    module: ts.ModuleKind.ESNext,
    moduleResolution: 2 /* Node10, which newer declarations of the same enumeration call by another name */,
    target: ts.ScriptTarget.ES2022,
    lib: ["lib.es2022.d.ts"],
    types: ["node"],
    typeRoots: [join(root, "node_modules/@types")],
    esModuleInterop: true,
    skipLibCheck: false,
    noEmit: true,
    strict,
  };
}

/** Parsed once: Node's and the language's own declarations are large and the same for every question. */
const parsed = new Map<string, TypeScript.SourceFile | undefined>();

/** Reads files from the disk, and those in `extra`, which exist only here. */
function createHost(settings: TypeScript.CompilerOptions, extra: Files): TypeScript.CompilerHost {
  const host = ts.createCompilerHost(settings);
  const { readFile, fileExists, getSourceFile } = host;
  host.getDefaultLibLocation = () => library;
  host.fileExists = (name) => Object.hasOwn(extra, name) || fileExists.call(host, name);
  host.readFile = (name) => extra[name] ?? readFile.call(host, name);
  host.getSourceFile = (name, version, ...rest) => {
    const text = extra[name];
    if (text !== undefined) return ts.createSourceFile(name, text, version);
    if (!parsed.has(name)) parsed.set(name, getSourceFile.call(host, name, version, ...rest));
    return parsed.get(name);
  };
  return host;
}

/** Texts by absolute path. */
type Files = Readonly<Record<string, string>>;

/** What tslab's TypeScript finds wrong with these files. */
function faults(files: readonly string[], strict: boolean, extra: Files = {}): string[] {
  const settings = options(strict);
  const names = [...files, ...Object.keys(extra)];
  const program = ts.createProgram(names, settings, createHost(settings, extra));
  const own = names.flatMap((name) => program.getSourceFile(name) ?? []);
  expect(own).toHaveLength(names.length);
  const found = own.flatMap((file) => [
    ...program.getSyntacticDiagnostics(file),
    ...program.getSemanticDiagnostics(file),
  ]);
  return [...program.getOptionsDiagnostics(), ...program.getGlobalDiagnostics(), ...found].map(
    ({ file, start, messageText }) => {
      const line = file === undefined ? 0 : file.getLineAndCharacterOfPosition(start ?? 0).line + 1;
      const name = file?.fileName.replace(`${root}/`, "") ?? "options";
      return `${name}:${line}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`;
    },
  );
}

describe("declarations", () => {
  test("are checked by the TypeScript that tslab brings, 5.0.4", () => {
    expect(ts.version).toBe("5.0.4");
    expect(declarations.length).toBeGreaterThan(10);
  });

  test.each([true, false])("are understood, with strict %s", (strict) => {
    expect(faults(declarations, strict)).toEqual([]);
  });

  test("what a newer TypeScript brought is found, each in its own file", () => {
    const newer = {
      good: "export type A<T> = readonly T[];",
      infer: "export declare function f<T>(x: NoInfer<T>): T;",
      buffer: "export declare const b: Uint8Array<ArrayBuffer>;",
      iterator: "export declare const i: IteratorObject<number>;",
      union: "export declare const s: Set<number>; export type U = ReturnType<typeof s.union>;",
      missing: 'export declare const x: import("./no-such-file").X;',
      syntax: "export declare const x = ;",
    };
    const files = Object.entries(newer).map(([name, text]) => [join(root, `lib/dist/newer-${name}.d.ts`), text]);
    const found = faults([], true, Object.fromEntries(files) as Files);
    const named = found.map((fault) => /newer-(\w+)/.exec(fault)?.[1]);
    expect(new Set(named)).toEqual(new Set(Object.keys(newer).filter((name) => name !== "good")));
    expect(found.join("\n")).toMatch(/NoInfer[^]*not generic[^]*IteratorObject[^]*'union'[^]*no-such-file/);
  });

  test("keep the comment of each option of a protocol, which a cell shows", () => {
    const index = join(root, "lib/dist/protocols/index.d.ts");
    const program = ts.createProgram([index], options(false), createHost(options(false), {}));
    const checker = program.getTypeChecker();
    const all = checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(index)!)!)
      .filter(({ name }) => name.endsWith("Options"))
      .flatMap((type) =>
        checker
          .getDeclaredTypeOfSymbol(checker.getAliasedSymbol(type))
          .getProperties()
          .map((option) => ({ name: `${type.name}.${option.name}`, comment: option.getDocumentationComment(checker) })),
      );
    expect(all.map(({ name }) => name)).toContain("RaftOptions.snapshotAfter");
    expect(all.filter(({ comment }) => comment.length === 0).map(({ name }) => name)).toEqual([]);
  });

  test("a notebook's first line finds the library by its name", () => {
    const [good, bad] = [join(root, "good-cell.ts"), join(root, "bad-cell.ts")];
    const found = faults([], false, {
      [good]: 'import { step, sameData } from "distlab";\nexport const fine: boolean = sameData(1, 1);\nstep;\n',
      [bad]: 'import { noSuchName } from "distlab";\nnoSuchName;\n',
    });
    expect(found).toEqual([expect.stringMatching(/^bad-cell\.ts:1: .*noSuchName/)]);
  });
});

describe("a node's state has its protocol's type", () => {
  const shop = `
    import { always, broadcast, checkSeeds, explore, quorumStore, remoteCall, simulate } from "distlab";
    import type { Protocol, QuorumState, WorldOf } from "distlab";
    declare const till: Protocol<{ sold: number }, string>;
    declare const store: Protocol<{ left: string[] }, string>;
    declare const both: Protocol<{ role: "asks"; votes: number } | { role: "answers"; vote: string }, string>;
    const shop = { till, store };
    const call = remoteCall({ calls: [{ insert: "Bob" }], server: "replica" });
    export {};`;

  /** What is wrong with each of these lines, after the lines above. */
  const wrong = (lines: readonly string[], strict: boolean) =>
    faults([], strict, Object.fromEntries(lines.map((line, n) => [join(root, `cell-${n}.ts`), `${shop}\n${line}`])));

  const lines = [
    'simulate({ protocol: broadcast() }).states["A"]!.value;',
    "simulate({ protocol: shop }).states.store!.left.length;",
    'simulate({ protocol: call }).states["replica"]!.performed[0]!.body.insert;',
    'simulate<QuorumState>({ protocol: quorumStore({ clients: {} }) }).states["A"]!.held;',
    'simulate({ protocol: both }).states["A"]!.votes + simulate({ protocol: both }).states["B"]!.vote.length;',
    'simulate({ protocol: shop, until: (world) => world.state("till")!.sold > 0 });',
    'explore({ protocol: shop, within: (world) => world.state("till")!.sold < 5 });',
    'checkSeeds({ run: () => ({ protocol: shop }), check: (run) => run.states.till!.sold > 0 || "none" });',
    'always<typeof shop>("sells", (world) => world.state("till")!.sold < 5);',
    'always<typeof till>("sells", (world) => world.nodes.every((node) => world.state(node)!.sold < 5));',
    'always("sells", (world: WorldOf<typeof shop>) => world.state("till")!.sold < 5);',
  ];

  test("so that no cast is needed, and without null checks no mark either", () => {
    expect(wrong(lines, true)).toEqual([]);
    expect(
      wrong(
        lines.map((line) => line.replaceAll("!", "")),
        false,
      ),
    ).toEqual([]);
  });

  test("and casts of before are still allowed", () => {
    const casts = [
      '(simulate({ protocol: call }).states["replica"] as { performed: { body: { insert: string } }[] }).performed;',
      '(simulate({ protocol: shop }).states["till"] as { sold: number }).sold;',
      'always("sells", (world) => (world.state("till") as { sold: number }).sold < 5);',
    ];
    expect(wrong(casts, true)).toEqual([]);
  });

  test("a field that a state does not have is found", () => {
    const wrongLines = lines.map((line) => line.replaceAll(/\b(?:value|left|sold|held|votes|performed)\b/g, "salt"));
    const found = wrong(wrongLines, true).filter((fault) => fault.includes("'salt'"));
    expect(new Set(found.map((fault) => fault.split(":")[0])).size).toBe(lines.length);
  });
});

/** Packages whose files are loaded when a new Node runs this code in the course's folder. */
function packagesLoadedBy(code: string): string[] {
  const script = `${code};
    const names = Object.keys(require.cache).map((path) => /.*node_modules[\\\\/]((?:@[^\\\\/]+[\\\\/])?[^\\\\/]+)/.exec(path)?.[1]);
    console.log(JSON.stringify([...new Set(names.filter(Boolean))]));`;
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=commonjs", "-e", script], {
    cwd: root,
    encoding: "utf8",
  });
  expect(stderr).toBe("");
  return (JSON.parse(stdout) as string[]).toSorted();
}

describe("importing the library", () => {
  test("loads none of the heavy packages: charts, compiler and kernel wait until they are needed", () => {
    const heavy = /^(?:vega|d3-|typescript|@tslab|tslab|zeromq|esbuild|@jupyterlab|fastify)/;
    const loaded = packagesLoadedBy('require("distlab")');
    expect(loaded.filter((name) => heavy.test(name))).toEqual([]);
    expect(loaded).toEqual(["seedrandom"]);
  });
});
