/**
 * What we change in the compiler that tslab drives: strict checks, source maps, its timers and its watchers.
 *
 * tslab has no options for these; it builds its compiler in one call of `createWatchCompilerHost` and its CommonJS in
 * one call of `transpileModule`, and sees files through `sys`. These three are replaced.
 */
import { join, sep } from "node:path";
import type ts from "@tslab/typescript-for-tslab";
import { besideChapters, PolledFiles } from "./polled-files";
import type { Emitted } from "./prepared";
import { leanPrograms } from "./programs";
import { spellOutShorthands } from "./shorthand";
import type { CompilerParts, Overrides, TypeScript } from "./tslab";

const inlineMap = /\n?\/\/# sourceMappingURL=data:application\/json;(?:charset=utf-8;)?base64,([\w+/=]+)\s*$/i;

/**
 * `Object.defineProperty(exports, "name", { enumerable: true, get: function () { return value; } })`, which TypeScript
 * emits for a re-exported import, as the assignment `exports.name = value`. tslab does the same at run time with a
 * proxy, through which every use of a cell's variable then goes; with assignments a plain object does.
 */
function assignmentOf(typescript: TypeScript, statement: ts.Statement): ts.Statement | undefined {
  if (!typescript.isExpressionStatement(statement)) return undefined;
  const call = statement.expression;
  if (!typescript.isCallExpression(call) || call.arguments.length !== 3) return undefined;
  const callee = call.expression;
  if (!typescript.isPropertyAccessExpression(callee) || callee.name.text !== "defineProperty") return undefined;
  const [target, name, descriptor] = call.arguments;
  if (!typescript.isIdentifier(target!) || target.text !== "exports") return undefined;
  if (!typescript.isStringLiteral(name!) || !typescript.isObjectLiteralExpression(descriptor!)) return undefined;
  if (name.text === "__esModule") return typescript.factory.createEmptyStatement();
  const getter = descriptor.properties.find((property) => property.name !== undefined && isGet(typescript, property));
  const value = getter === undefined ? undefined : returned(typescript, getter);
  if (value === undefined) return undefined;
  const { factory } = typescript;
  const left = factory.createPropertyAccessExpression(factory.createIdentifier("exports"), name.text);
  return factory.createExpressionStatement(factory.createAssignment(left, value));
}

function isGet(typescript: TypeScript, property: ts.ObjectLiteralElementLike): property is ts.PropertyAssignment {
  if (!typescript.isPropertyAssignment(property)) return false;
  return typescript.isIdentifier(property.name) && property.name.text === "get";
}

function returned(typescript: TypeScript, getter: ts.ObjectLiteralElementLike): ts.Expression | undefined {
  if (!typescript.isPropertyAssignment(getter) || !typescript.isFunctionExpression(getter.initializer))
    return undefined;
  const only = getter.initializer.body.statements[0];
  return only !== undefined && typescript.isReturnStatement(only) ? only.expression : undefined;
}

/** The names in a module's `export { … }`. */
function exportedNames(typescript: TypeScript, file: ts.SourceFile): string[] {
  const names: string[] = [];
  for (const statement of file.statements) {
    if (!typescript.isExportDeclaration(statement) || statement.exportClause === undefined) continue;
    if (!typescript.isNamedExports(statement.exportClause)) continue;
    for (const element of statement.exportClause.elements) names.push(element.name.text);
  }
  return names;
}

/** A timer of the compiler that tslab must not see. */
interface Timer {
  readonly callback: () => void;
}

/** Overrides the two compiler functions and `sys`, and records the source maps and exports of each transpilation. */
export class CompilerOverrides implements Overrides {
  readonly #emitted = new Map<string, Emitted>();
  readonly #files = new PolledFiles();
  readonly #others = new Set<Timer>();
  #failure: Error | undefined;

  constructor(private readonly parts: CompilerParts) {}

  /** The source maps and exported names of emitted JavaScript. */
  emitted(output: string): Emitted | undefined {
    return this.#emitted.get(output);
  }

  /** Forgets what has been emitted so far; to be called before each cell. */
  forget(): void {
    this.#emitted.clear();
  }

  /** Returns and clears the error of the last failed rebuild. */
  takeFailure(): Error | undefined {
    const failure = this.#failure;
    this.#failure = undefined;
    return failure;
  }

  transpileModule(real: TypeScript, input: string, options: ts.TranspileOptions): ts.TranspileOutput {
    const found = inlineMap.exec(input);
    const code = found === null ? input : input.slice(0, found.index + 1);
    const replace: ts.TransformerFactory<ts.SourceFile> = () => (file) => {
      const statements = file.statements.map((statement) => assignmentOf(real, statement) ?? statement);
      return real.factory.updateSourceFile(file, statements);
    };
    let exported: readonly string[] = [];
    const note: ts.TransformerFactory<ts.SourceFile> = () => (file) => {
      exported = exportedNames(real, file);
      return file;
    };
    const compilerOptions = { ...options.compilerOptions, sourceMap: true };
    const transformers = { before: [note], after: [replace] };
    const result = real.transpileModule(code, { ...options, compilerOptions, transformers });
    const outputText = result.outputText.replace(/\/\/# sourceMappingURL=\S+\s*$/, "");
    this.#emitted.set(outputText, {
      toModule: result.sourceMapText!,
      toSource: found?.[1],
      exported,
    });
    return { ...result, outputText };
  }

  createWatchCompilerHost(real: TypeScript, args: unknown[]): unknown {
    const [rootFiles, options, system, , ...rest] = args as [string[], ts.CompilerOptions, ts.System, ...never[]];
    this.#tame(system);
    // Cells are strict as the exercises are. `alwaysStrict` stays off, because it contradicts tslab's
    // `noImplicitUseStrict`; the kernel itself runs cells in strict mode.
    const strict = { ...options, strict: true, alwaysStrict: false, inlineSourceMap: true };
    // A notebook in `notebooks/` also imports the files that lie there.
    const root = system.getCurrentDirectory().replaceAll("\\", "/");
    const folders = { rootDirs: [root, besideChapters(root).replaceAll("\\", "/")] };
    // Only Node's types are global: those of every other package below @types would only be read for nothing.
    const types = { types: ["node"], typeRoots: [this.parts.nodeTypesFolder] };
    const all = { ...strict, ...folders, ...types };
    const host = real.createWatchCompilerHost(rootFiles, all, system, leanPrograms(real), ...rest);
    spellOutShorthands(real, host);
    return host;
  }

  /**
   * tslab allows one pending timer, and keeps it for ever when its callback throws: "Unexpected pending rebuildTimer"
   * is then the answer to every cell. Both causes are removed: the compiler's second kind of timer (a package.json has
   * changed) waits in a list of its own, and a failed rebuild is remembered instead of thrown.
   */
  #tame(system: ts.System): void {
    const { setTimeout: setOwn, clearTimeout: clearOwn } = system;
    system.setTimeout = (callback: () => void, milliseconds: number) => {
      if (callback.name === "updateProgramWithWatchStatus") return setOwn!(() => this.#rebuild(callback), milliseconds);
      const timer = { callback };
      this.#others.add(timer);
      return timer;
    };
    system.clearTimeout = (timer: Timer) => {
      if (!this.#others.delete(timer)) clearOwn!(timer);
    };
  }

  /** The system as tslab sees it: nothing is watched, and changed files are noticed by `refresh`. */
  sys(real: TypeScript): ts.System {
    // tslab sets this where the compiler would see it (its issue 82); through a copy it would not.
    real.sys.useCaseSensitiveFileNames = true;
    const watchDirectory = () => ({ close: () => undefined });
    const watchFile: ts.System["watchFile"] = (path, callback) => this.#files.watch(path, callback);
    const system = Object.assign(Object.create(real.sys) as ts.System, { watchFile, watchDirectory });
    showLibrary(system, this.parts.libraryFolder);
    return system;
  }

  /** Notifies the compiler of changed files. Call it before each compiler request. */
  refresh(): void {
    this.#files.poll();
    const waiting = [...this.#others];
    this.#others.clear();
    for (const { callback } of waiting) this.#rebuild(callback);
  }

  #rebuild(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#failure = error instanceof Error ? error : new Error(String(error));
    }
  }
}

/** The methods of `ts.System` that take a path. */
const reading = ["fileExists", "directoryExists", "readFile", "readDirectory", "getDirectories"] as const;

/**
 * Shows the compiler the library as if it were installed beside the notebook, whose folder may have no packages. The
 * package's name cannot be derived from its real path: pnpm, for one, keeps packages in folders of its own. tslab does
 * the same for its own types.
 * @param system what the compiler reads files through; it is changed
 */
function showLibrary(system: ts.System, libraryFolder: string): void {
  const slashes = (path: string): string => path.replaceAll(sep, "/");
  const shown = slashes(join(system.getCurrentDirectory(), "node_modules/distlab"));
  const real = slashes(libraryFolder);
  const isShown = (path: string): boolean => path === shown || path.startsWith(`${shown}/`);
  for (const name of reading) {
    const read = system[name] as (path: string, ...rest: unknown[]) => unknown;
    const forward = (path: string, ...rest: unknown[]): unknown =>
      read(isShown(path) ? real + path.slice(shown.length) : path, ...rest);
    Reflect.set(system, name, forward);
  }
  const { realpath } = system;
  system.realpath = (path) => (isShown(path) ? path : (realpath?.(path) ?? path));
}
