/**
 * The type errors of a user's file and its imports, for `run`, `explore` and `seeds`. Only the compiler finds a misspelt
 * field, a generator that is never run, or a sentence that counts as true. Each can hide a violation, so it stops the
 * command.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import type TypeScript from "typescript";
import { findUnrunGenerators } from "../../../lib/course/grading/compiler/unrun-generators";
import { findLostVerdicts } from "../../kernel/compiler/lost-verdicts";
import { findUntypedClaim, isMisspeltField } from "../../kernel/compiler/misspelt-fields";
import type { Context } from "../context";
import { CommandError } from "../errors";
import { projectCompilerOptions } from "./compiler-options";

/** An error that `tsc` gives. `file` is relative to the working folder, and `line` counts from 1. */
interface FileTypeError {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

/** A file's errors. Those in `hiding` could make a broken protocol pass. */
interface FileTypeErrors {
  readonly hiding: readonly FileTypeError[];
  readonly others: readonly FileTypeError[];
}

const noErrors: FileTypeErrors = { hiding: [], others: [] };

type Compiler = typeof TypeScript;
type Project = Pick<TypeScript.ParsedCommandLine, "options" | "fileNames" | "projectReferences">;

/**
 * Adapts a tsconfig.json that was written for a newer compiler than ours. Ours drops a value that it does not know, such
 * as "es2025", and would then fall back to ES5 or to no library at all, and report errors that `tsc` does not.
 */
function withNewestDefaults(ts: Compiler, config: TypeScript.ParsedCommandLine): Project {
  const { target = ts.ScriptTarget.ESNext, lib, ...options } = config.options;
  const hasLostLib = config.errors.some(({ messageText }) =>
    ts.flattenDiagnosticMessageText(messageText, " ").includes("'--lib'"),
  );
  const libraries = hasLostLib ? [...(lib ?? []), "lib.esnext.d.ts"] : lib;
  const hasModuleSystem = options.module !== undefined || options.moduleResolution !== undefined;
  const modules = hasModuleSystem ? {} : { moduleResolution: ts.ModuleResolutionKind.Bundler };
  return { ...config, options: { ...options, ...modules, target, ...(libraries && { lib: libraries }) } };
}

/** The project of the nearest tsconfig.json that includes the file, or else one with the options of `distlab new`. */
function projectOf(ts: Compiler, path: string): Project {
  const host = { ...ts.sys, onUnRecoverableConfigFileDiagnostic: (): void => undefined };
  const findIn = (configPath: string, depth = 0): Project | undefined => {
    const config = ts.getParsedCommandLineOfConfigFile(configPath, {}, host);
    if (config?.fileNames.some((name) => resolve(name) === path)) return withNewestDefaults(ts, config);
    const references = depth === 0 ? (config?.projectReferences ?? []) : [];
    return references.map((reference) => findIn(ts.resolveProjectReferencePath(reference), 1)).find(Boolean);
  };
  const configPath = ts.findConfigFile(dirname(path), ts.sys.fileExists);
  const defaults = { ...projectCompilerOptions((folder) => folder), allowImportingTsExtensions: true };
  return (
    (configPath === undefined ? undefined : findIn(configPath)) ?? {
      options: ts.convertCompilerOptionsFromJson(defaults, dirname(path)).options,
      fileNames: [path],
    }
  );
}

/** Like the commands, the check takes the library from this course if the project does not have it. */
function withLibrary(ts: Compiler, options: TypeScript.CompilerOptions, path: string, root: string) {
  if (ts.resolveModuleName("distlab", path, options, ts.sys).resolvedModule) return options;
  const declarations = (name: string): string[] => [join(root, "lib/dist", `${name}.d.ts`)];
  const library = {
    distlab: declarations("index"),
    "distlab/core": declarations("core"),
    "distlab/protocols": declarations("protocols/index"),
  };
  return { ...options, paths: { ...options.paths, ...library } };
}

const nodeNamesPattern = /\b(?:console|process|structuredClone)\b|"node:/;

const isJavaScript = (path: string): boolean => /\.[cm]?js$/.test(path);

/** A file that is not TypeScript or JavaScript, or does not exist, has none. */
function typeErrorsOf(file: string, { cwd, root }: Context): FileTypeErrors {
  const path = resolve(cwd, file);
  if (!/\.[cm]?[jt]s$/.test(path) || !existsSync(path)) return noErrors;
  // `import()` would scan the compiler's 9 MB twice more, for its module format and for its exports.
  const ts = createRequire(import.meta.url)("typescript") as Compiler;
  const project = projectOf(ts, path);
  const options = withLibrary(ts, { ...project.options, allowJs: true, checkJs: true }, path, root);
  const host = {
    ...ts.createCompilerHost(options),
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    // As in an editor, a referenced project need not have been built, and its own errors are not reported.
    useSourceOfProjectReferenceRedirect: (): boolean => true,
  };
  const common = { options, host, projectReferences: project.projectReferences ?? [] };
  // Reading Node's types takes a third of the check. If the file needs them after all, its errors show that.
  const isLean = !isJavaScript(path) && !nodeNamesPattern.test(readFileSync(path, "utf8"));
  const ofFile = ts.createProgram({
    ...common,
    ...(isLean && { options: { ...options, types: [] } }),
    rootNames: [path],
  });
  const ownNames = ofFile
    .getSourceFiles()
    .filter(
      (source) =>
        /\.[cm]?[jt]sx?$/.test(source.fileName) &&
        !source.isDeclarationFile &&
        !ofFile.isSourceFileFromExternalLibrary(source),
    )
    .map(({ fileName }) => fileName);
  const errorsIn = (program: TypeScript.Program): readonly TypeScript.Diagnostic[] =>
    ownNames.flatMap((name) => program.getSemanticDiagnostics(program.getSourceFile(name)));
  // Untyped JavaScript is full of errors that are no mistakes.
  const isInTypeScript = (error: TypeScript.Diagnostic): boolean => !isJavaScript(error.file!.fileName);
  // Any other file of the project may declare a global name. Most checks find no error, and need not read them.
  const program =
    errorsIn(ofFile).some(isInTypeScript) && (isLean || project.fileNames.length > 1)
      ? ts.createProgram({ ...common, rootNames: [path, ...project.fileNames], oldProgram: ofFile })
      : ofFile;
  const checker = program.getTypeChecker();
  const errorAt = (source: TypeScript.SourceFile, start: number, message: string): FileTypeError => ({
    file: relative(cwd, source.fileName),
    line: source.getLineAndCharacterOfPosition(start).line + 1,
    message: message.replaceAll(/\s+/g, " "),
  });
  const errorOf = ({ file: source, start = 0, messageText }: TypeScript.Diagnostic): FileTypeError =>
    errorAt(source!, start, ts.flattenDiagnosticMessageText(messageText, " "));
  const errors = errorsIn(program);
  const misspelt = errors.filter((error) => isMisspeltField(ts, checker, error));
  const slips = ownNames.flatMap((name) => {
    const source = program.getSourceFile(name)!;
    const findings = [
      ...findUnrunGenerators(ts, checker, source),
      ...findLostVerdicts(ts, checker, source),
      ...(isJavaScript(name) ? findUntypedClaim(ts, checker, source) : []),
    ];
    return findings.map(({ from, message }) => errorAt(source, from, message));
  });
  return {
    hiding: [...misspelt.map(errorOf), ...slips],
    others: errors.filter((error) => isInTypeScript(error) && !misspelt.includes(error)).map(errorOf),
  };
}

const maxPrintedErrors = 10;

function linesOf(errors: readonly FileTypeError[]): readonly string[] {
  const lines = errors.slice(0, maxPrintedErrors).map(({ file, line, message }) => `  ${file}:${line}: ${message}`);
  return errors.length > maxPrintedErrors ? [...lines, `  and ${errors.length - maxPrintedErrors} more`] : lines;
}

/**
 * Prints the errors that change no verdict on standard error, unless the report is JSON.
 * @returns the field with which the JSON report lists them, if there are any
 * @throws CommandError for a mistake that could hide a violation
 */
export function reportTypeErrors(
  file: string,
  { json, types }: { readonly json?: true; readonly types?: boolean },
  context: Context,
): { readonly typeErrors?: readonly FileTypeError[] } {
  const { hiding, others: typeErrors } = types === false ? noErrors : typeErrorsOf(file, context);
  if (hiding.length > 0) {
    throw new CommandError(
      [`${file} was not checked, because a broken protocol could pass with this mistake:`, ...linesOf(hiding)].join(
        "\n",
      ),
      "Correct it. If the code is right and only its types are wrong, --no-types skips the type check.",
    );
  }
  if (typeErrors.length === 0) return {};
  if (json) return { typeErrors };
  for (const line of ["TypeScript says (--no-types skips this check):", ...linesOf(typeErrors)])
    context.error.line(line);
  return {};
}
