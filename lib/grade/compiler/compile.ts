/**
 * Compiles an answer into a script: strips types, adds step counting, and refuses forbidden imports with a message that
 * lists the allowed ones. The compiler is passed in and no Node API is used, so this also runs in a browser.
 */
import type ts from "@tslab/typescript-for-tslab";
import type { CodeFile } from "../../lines/model";
import { reasons } from "../realm/clocks";
import { errorLinesName, lineName, makeErrorLines, trackingLines } from "./error-lines";
import { observed, observerName, observerSource } from "./observer";
import type { Seen, SeenInStep } from "./observer";
import { oneFileRemedy } from "./remedies";
import type { Probe } from "./origins";
import { counterName, countingSteps, stopName } from "./steps";
import type { Compiler } from "./types";

export type { Compiler } from "./types";

/** Options of `compileAnswer`. */
export interface CompileOptions {
  readonly source: string;
  /** The file's name in error messages: `idempotent-receiver.ts`. */
  readonly name: string;
  /** The names that the exercise requires. A top-level declaration of one counts as exported. Default: none. */
  readonly exports?: readonly string[];
  /** The values that may be imported from `distlab`. Types may always be. Default: none. */
  readonly imports?: readonly string[];
  /** An expression that makes an object of those values where the answer runs. Default: an empty object. */
  readonly library?: string;
  /** Whether to also build an instrumented script that records which lines run. Default false. */
  readonly lines?: boolean;
}

/** An answer that can be loaded, or why it cannot. */
export type Bundled =
  /** The script is an expression that makes a `Program`. */
  | { readonly kind: "bundled"; readonly script: string; readonly counted?: CountedAnswer }
  | { readonly kind: "refused"; readonly problems: readonly string[]; readonly unjudged?: true };

/** The answer instrumented with line counters, and the source locations of those counters. */
export interface CountedAnswer {
  readonly script: string;
  readonly file: CodeFile;
}

/** A compiled answer's interface inside its realm. */
export interface Program {
  /** Runs the answer's file. @returns what it exports */
  run(): object;
  /** Sets how many steps it may take from now on. */
  grant(steps: number): void;
  /** Charges steps for work done on the answer's behalf. */
  spend(steps: number): void;
  /** The remaining steps; negative once the budget is exceeded. */
  left(): number;
  /** Where the answer threw this error, as the end of a sentence. Only a compiled answer has it. */
  locate?(error: unknown): string;
  /**
   * Instrumented answers only: line hits and variables.
   * @param object what the answer exports, or what one of its functions has made
   */
  look?(object: object): Seen;
  /** Instrumented answers only: line hits and locals since the last call. @param hidden values to omit */
  lookAtStep?(hidden: readonly unknown[], probe?: Probe): SeenInStep;
}

/** Compiles an answer. An invalid answer is refused in the result, never by throwing. */
export function compileAnswer(typescript: Compiler, options: CompileOptions): Bundled {
  try {
    const plain = compiled(typescript, options);
    return plain.kind === "bundled" && options.lines === true ? { ...plain, ...counted(typescript, options) } : plain;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return refused(`${options.name} is not TypeScript that can be read: it is nested too deeply`);
  }
}

export function refused(...problems: readonly string[]): Bundled {
  return { kind: "refused", problems: [...new Set(problems)] };
}

/**
 * The longest source, in characters, that is instrumented: counters multiply its length, and compile time is limited.
 */
const countedLettersMost = 60_000;

/** Compiles the instrumented copy. If that fails, the answer is still judged. */
function counted(typescript: Compiler, options: CompileOptions): { readonly counted?: CountedAnswer } {
  if (options.source.length > countedLettersMost) return {};
  try {
    const { name, source: text } = options;
    const { file, code } = observed(
      typescript,
      { name, text },
      {
        statement: (statement) => declaredBy(typescript, statement),
        pattern: (pattern) => boundBy(typescript, pattern),
      },
    );
    const made = compiled(typescript, { ...options, source: code }, true);
    return made.kind === "bundled" ? { counted: { script: made.script, file } } : {};
  } catch {
    return {};
  }
}

function compiled(typescript: Compiler, options: CompileOptions, isObserved = false): Bundled {
  const { name, imports = [], library = "{}" } = options;
  const file = typescript.createSourceFile("answer.ts", options.source, typescript.ScriptTarget.ES2022);
  const survey = surveyed(typescript, file, name);
  const left = survey.isPlainScript ? [] : (options.exports ?? []).filter((wanted) => survey.hidden.has(wanted));
  const source = left.length === 0 ? options.source : `${options.source}\nexport { ${left.join(", ")} };\n`;
  const { outputText, diagnostics = [] } = typescript.transpileModule(source, {
    fileName: "answer.ts",
    reportDiagnostics: true,
    compilerOptions: {
      target: typescript.ScriptTarget.ES2022,
      module: typescript.ModuleKind.CommonJS,
      alwaysStrict: true,
      removeComments: true,
    },
    transformers: { after: [countingSteps(typescript), trackingLines(typescript)] },
  });
  if (diagnostics.length > 0) {
    const told = diagnostics.slice(0, 5).map(({ start = 0, messageText }) => {
      const line = file.getLineAndCharacterOfPosition(Math.min(start, file.end)).line + 1;
      return `${name}, line ${line} is not TypeScript: ${typescript.flattenDiagnosticMessageText(messageText, " ")}`;
    });
    return refused(...told);
  }
  const rule = `an answer may import from "distlab": ${imports.length === 0 ? "types only" : `types, and these values: ${imports.join(", ")}`}`;
  const problems = [
    ...survey.problems.map((problem) => problem.replace("{rule}", rule)),
    ...loadingFaults(typescript, outputText, options, survey.loaded, rule),
  ];
  return problems.length > 0
    ? refused(...problems)
    : { kind: "bundled", script: programText(name, outputText, library, isObserved) };
}

/** Facts collected from the answer's source before its types are stripped. */
interface Survey {
  /** Top-level names that are not exported. */
  readonly hidden: ReadonlySet<string>;
  /** Whether the answer sets CommonJS `exports` itself. */
  readonly isPlainScript: boolean;
  /** The modules that it loads with `import()` or `require`. */
  readonly loaded: ReadonlySet<string>;
  readonly problems: readonly string[];
}

function surveyed(typescript: Compiler, file: ts.SourceFile, name: string): Survey {
  const hidden = new Set<string>();
  const loaded = new Set<string>();
  const problems: string[] = [];
  let isPlainScript = false;
  const exported = new Set<string>();
  for (const statement of file.statements) {
    const isExported =
      typescript.canHaveModifiers(statement) &&
      statement.modifiers?.some(({ kind }) => kind === typescript.SyntaxKind.ExportKeyword) === true;
    for (const declared of declaredBy(typescript, statement)) (isExported ? exported : hidden).add(declared);
    if (typescript.isExportDeclaration(statement) && statement.exportClause !== undefined) {
      if (typescript.isNamedExports(statement.exportClause)) {
        for (const { name: alias } of statement.exportClause.elements) exported.add(alias.text);
      }
    }
  }
  const walk = (node: ts.Node, isWaiting: boolean): void => {
    if (typescript.isAwaitExpression(node) && !isWaiting) {
      const line = file.getLineAndCharacterOfPosition(node.getStart(file)).line + 1;
      problems.push(`${name}, line ${line} waits ("await"): ${reasons.once}`);
    }
    if (typescript.isCallExpression(node)) {
      const [argument] = node.arguments;
      const { expression } = node;
      const isLoading =
        expression.kind === typescript.SyntaxKind.ImportKeyword ||
        (typescript.isIdentifier(expression) && expression.text === "require");
      if (isLoading && argument !== undefined && typescript.isStringLiteralLike(argument)) {
        loaded.add(argument.text);
        problems.push(`${name} loads "${argument.text}" while it runs; {rule}`);
      }
    }
    if (typescript.isPropertyAccessExpression(node) && typescript.isIdentifier(node.expression)) {
      const of = node.expression.text;
      if (of === "exports" || (of === "module" && node.name.text === "exports")) isPlainScript = true;
    }
    const inside = isWaiting || typescript.isFunctionLike(node);
    typescript.forEachChild(node, (child) => walk(child, inside));
  };
  walk(file, false);
  for (const one of exported) hidden.delete(one);
  return { hidden, isPlainScript, loaded, problems };
}

/** The names of values that a statement declares. */
export function declaredBy(typescript: Compiler, statement: ts.Statement): readonly string[] {
  if (typescript.isVariableStatement(statement)) {
    return statement.declarationList.declarations.flatMap(({ name }) => boundBy(typescript, name));
  }
  const isNamed =
    typescript.isFunctionDeclaration(statement) ||
    typescript.isClassDeclaration(statement) ||
    typescript.isEnumDeclaration(statement);
  return isNamed && statement.name !== undefined ? [statement.name.text] : [];
}

/** The names that a pattern binds. */
export function boundBy(typescript: Compiler, name: ts.BindingName): readonly string[] {
  if (typescript.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((element) =>
    typescript.isOmittedExpression(element) ? [] : boundBy(typescript, element.name),
  );
}

/** Finds forbidden imports in the compiled output, where only imports of values remain. */
function loadingFaults(
  typescript: Compiler,
  output: string,
  { name, source, imports = [] }: CompileOptions,
  told: ReadonlySet<string>,
  rule: string,
): readonly string[] {
  const file = typescript.createSourceFile("answer.js", output, typescript.ScriptTarget.ES2022);
  const problems: string[] = [];
  const placeOf = (path: string): string => {
    const found = typescript.preProcessFile(source).importedFiles.find(({ fileName }) => fileName === path);
    return found === undefined ? name : `${name}:${source.slice(0, found.pos).split("\n").length}`;
  };
  const walk = (node: ts.Node): void => {
    if (typescript.isCallExpression(node) && typescript.isIdentifier(node.expression)) {
      const [argument] = node.arguments;
      if (node.expression.text === "require" && argument !== undefined && typescript.isStringLiteral(argument)) {
        const { text } = argument;
        const remedy = text.startsWith(".") ? oneFileRemedy : rule;
        if (text !== "distlab" && !told.has(text)) problems.push(`${placeOf(text)} imports "${text}"; ${remedy}`);
      }
    }
    // This is how the compiler writes the use of an import.
    if (typescript.isPropertyAccessExpression(node) && typescript.isIdentifier(node.expression)) {
      const value = node.name.text;
      if (/^distlab_\d+$/.test(node.expression.text) && !imports.includes(value)) {
        const allowed =
          imports.length === 0 ? "only types may be" : `types may be, and these values: ${imports.join(", ")}`;
        problems.push(`${placeOf("distlab")}: the value ${value} may not be imported from "distlab" here; ${allowed}`);
      }
    }
    typescript.forEachChild(node, walk);
  };
  walk(file);
  return problems;
}

/** The source text of a `Program`. The answer gets its own function scope, so its names cannot collide. */
function programText(name: string, output: string, library: string, isObserved: boolean): string {
  return `(() => {
  let ${counterName} = 0;
  const ${stopName} = () => { throw new RangeError("the answer has no steps left"); };
  const ${errorLinesName} = (${makeErrorLines.toString()})(${JSON.stringify(name)});
  ${isObserved ? observerSource : ""}
  return {
    ${isObserved ? `look: ${observerName}.look, lookAtStep: ${observerName}.lookAtStep,` : ""}
    grant: (steps) => { ${counterName} = steps; },
    spend: (steps) => { ${counterName} -= steps; },
    left: () => ${counterName},
    locate: ${errorLinesName}.locate,
    run() {
      let ${lineName};
      const library = ${library};
      const module = { exports: {} };
      try { ((exports, module, require) => { (() => {
${output}
      })(); })(module.exports, module, () => library); }
      catch (error) { throw ${errorLinesName}.add(error, ${lineName}); }
      return module.exports;
    },
  };
})()`;
}
