/**
 * Compiles cells to JavaScript with tslab's converter, adding strict checks and source maps. The converter, which also
 * serves completion and inspection, is recreated after a crash.
 */
import type { Draft, Objection } from "./asked";
import { commandsIn } from "./commands";
import { CompilerOverrides } from "./compiler-options";
import type { CompiledCell, PreparedCell, RejectedCell } from "./prepared";
import { withIdleCounters } from "./counted";
import { withoutExports } from "./exports";
import { MissingFiles } from "./polled-files";
import type { CodeMetadata, CompilerParts, ConvertResult, Converter, Diagnostic, Tslab } from "./tslab";

/** A cell that is a file for other cells to import. */
interface Module {
  readonly code: string;
  readonly meta: CodeMetadata;
}

/** The compiler itself failed, twice, on the same cell. */
export class CompilerCrash extends Error {
  override readonly name = "CompilerCrash";
  constructor(cause: Error) {
    super(
      `tslab's TypeScript compiler failed on this cell (${cause.message}). The kernel has started a new compiler and your ` +
        "variables are kept: other cells run. If it fails again, write the cell differently or restart the kernel.",
      { cause },
    );
  }
}

const repeatedMax = 100;
/** TypeScript gives lower numbers to errors of syntax. */
const firstTypeError = 2000;

export class Compiler {
  readonly tslab: Tslab;
  readonly #overrides: CompilerOverrides;
  #converter: Converter;
  /** LRU cache of compiled cells that controls rerun. */
  readonly #repeated = new Map<string, CompiledCell>();
  /** Module cells, saved so that they can be added to a new converter. */
  readonly #modules = new Map<string, Module>();
  readonly #missing: MissingFiles;

  /** Loads the compiler and the types of everything that cells see; takes about a second. */
  constructor(root: string, parts: CompilerParts) {
    this.#overrides = new CompilerOverrides(parts);
    this.tslab = parts.loadTslab(this.#overrides);
    this.#missing = new MissingFiles(root);
    this.#converter = this.#create();
  }

  /**
   * Classifies and compiles a cell: code to run, a module, shell commands, or nothing.
   * @param declarations what the cells before it have declared
   * @param repeats true when the same code ran before: it need not be compiled again
   * @throws CompilerCrash
   */
  prepare(code: string, declarations: string, repeats = false): PreparedCell {
    const meta = this.tslab.getCodeMetadata(code);
    // A cell that begins with `/** @module name *\/` is a file of that name, not code to run.
    if (meta.module !== undefined) {
      const diagnostics = this.#addModule(meta.module, { code, meta });
      return diagnostics.length === 0 ? { kind: "nothing" } : { kind: "diagnostics", diagnostics };
    }
    // tslab takes cells for the browser and does nothing with them.
    if (meta.mode === "browser") return { kind: "nothing" };
    const compiled = repeats ? this.#compiledOnce(code, declarations) : this.compile(code, declarations);
    if (compiled.kind === "code") return compiled;
    // `!ready` is valid TypeScript, so only code that does not compile is treated as shell commands.
    const commands = commandsIn(code);
    return commands === undefined ? compiled : { kind: "commands", commands };
  }

  /** Removes names from the declarations by redeclaring each as a value and a type: the compiler drops the old ones. */
  without(names: readonly string[], declarations: string): string {
    const anew = names.flatMap((name) => [`const ${name} = 0;`, `type ${name} = 0;`]);
    const compiled = this.compile(anew.join("\n"), declarations);
    if (compiled.kind !== "code") return declarations;
    // The dummy declarations come first, one per line.
    return compiled.declarations.split("\n").slice(anew.length).join("\n");
  }

  /** The diagnostics for a draft of a cell. Nothing is emitted, because tslab emits each imported file only once. */
  objections({ code, imports }: Draft, declarations: string): readonly Objection[] {
    const { module, mode } = this.tslab.getCodeMetadata(code);
    if (module !== undefined || mode === "browser" || commandsIn(code) !== undefined) return [];
    // The deliberate error in the first line prevents the emit.
    const compiled = this.compile(`${imports.replaceAll("\n", " ")}; (0).nothing;\n${code}`, declarations);
    return (compiled.kind === "diagnostics" ? compiled.diagnostics : [])
      .filter(({ fileName, start }) => fileName === undefined && start.line > 0)
      .map(({ start, messageText, code: number }) => ({
        line: start.line,
        column: start.character + 1,
        message: messageText,
        isSyntax: number < firstTypeError,
      }));
  }

  /** Compiles with a cache: a moving control reruns the same few cells after the same declarations. */
  #compiledOnce(code: string, declarations: string): CompiledCell | RejectedCell {
    const key = `${code}\0${declarations}`;
    const known = this.#repeated.get(key) ?? this.compile(code, declarations);
    this.#repeated.delete(key);
    // Files that a cell imports may change meanwhile.
    if (known.kind === "code" && known.sideOutputs.length === 0) this.#repeated.set(key, known);
    if (this.#repeated.size > repeatedMax) this.#repeated.delete(this.#repeated.keys().next().value!);
    return known;
  }

  #create(): Converter {
    const converter = this.tslab.createConverter({ isJS: false, isBrowser: false });
    for (const [name, { code, meta }] of this.#modules) converter.addModule(name, code, meta);
    return converter;
  }

  #renew(): void {
    this.#converter.close();
    this.#converter = this.#create();
  }

  /** Calls the converter, and retries once with a new one if it crashes. @throws CompilerCrash if both crash */
  #ask<Answer>(question: (converter: Converter) => Answer): Answer {
    for (let attempt = 1; ; attempt += 1) {
      try {
        this.#overrides.refresh();
        const answer = question(this.#converter);
        const hidden = this.#overrides.takeFailure();
        if (hidden === undefined) return answer;
        throw hidden;
      } catch (error) {
        this.#renew();
        if (attempt === 2) throw new CompilerCrash(error instanceof Error ? error : new Error(String(error)));
      }
    }
  }

  /** Compiles a cell after the declarations of those before it. @throws CompilerCrash */
  compile(code: string, declarations: string): CompiledCell | RejectedCell {
    this.#overrides.forget();
    if (this.#missing.hasAppeared(this.#modules.keys())) this.#renew();
    const cell = withoutExports(this.tslab.typescript, code);
    const converted = this.#ask((converter) => converter.convert(declarations, cell));
    if (converted.diagnostics.length === 0)
      return withIdleCounters(this.tslab.typescript, code, this.#compiled(converted));
    this.#missing.note(converted.diagnostics);
    return { kind: "diagnostics", diagnostics: converted.diagnostics };
  }

  #compiled(converted: ConvertResult): CompiledCell {
    const output = converted.output === "" ? undefined : converted.output;
    const emitted = output === undefined ? undefined : this.#overrides.emitted(output);
    return {
      kind: "code",
      output,
      emitted,
      declarations: converted.declOutput ?? "",
      // tslab does not notice a top-level `for await`, which needs an async function as well.
      isAsync: converted.hasToplevelAwait === true || /\bfor\s+await\b/.test(output ?? ""),
      resultName: converted.lastExpressionVar,
      declared: emitted?.exported ?? [],
      sideOutputs: converted.sideOutputs ?? [],
    };
  }

  /** Registers the code as the module `./name`. @throws CompilerCrash */
  #addModule(name: string, module: Module): readonly Diagnostic[] {
    const diagnostics = this.#ask((converter) => converter.addModule(name, module.code, module.meta));
    this.#modules.set(name, module);
    return diagnostics;
  }

  complete(code: string, declarations: string, cursor: number): ReturnType<Converter["complete"]> {
    const cell = withoutExports(this.tslab.typescript, code);
    return this.#ask((converter) => converter.complete(declarations, cell, cursor));
  }

  inspect(code: string, declarations: string, cursor: number): ReturnType<Converter["inspect"]> | undefined {
    const cell = withoutExports(this.tslab.typescript, code);
    return this.#ask((converter) => converter.inspect(declarations, cell, cursor));
  }

  close(): void {
    this.#converter.close();
  }
}
