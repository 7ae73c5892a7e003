/**
 * The programs that tslab compiles: two for each cell, of some 500 files. TypeScript's usual builder works out which
 * file depends on which for each of them, to compile only what has changed; tslab says itself what to compile.
 */
import type ts from "@tslab/typescript-for-tslab";
import type { TypeScript } from "./tslab";

/** What the compiler exports without declaring it. */
interface Binder {
  bindSourceFile(file: ts.SourceFile, options: ts.CompilerOptions): void;
}

/** A host that watches files forgets those that a new program has no use for. The compiler does not declare this either. */
interface Forgetful {
  onReleaseOldSourceFile(file: ts.SourceFile, ...rest: unknown[]): void;
}

/** One cell that does not need the library's types must not make the next one read them all again. */
function keepLibrary(host: Forgetful): void {
  const release = host.onReleaseOldSourceFile.bind(host);
  host.onReleaseOldSourceFile = (file, ...rest) => {
    if (!(file.isDeclarationFile && file.fileName.includes("/node_modules/distlab/"))) release(file, ...rest);
  };
}

/** Makes programs that do only the work that tslab asks for. */
export function leanPrograms(typescript: TypeScript): ts.CreateProgram<ts.BuilderProgram> {
  return (rootNames, options, host, earlier, ...rest) => {
    if (earlier === undefined) keepLibrary(host as unknown as Forgetful);
    const builder = typescript.createAbstractBuilder(rootNames, options, host, earlier, ...rest);
    const program = builder.getProgram();
    // tslab reads a file's names. A type checker would find them too, but takes much longer to make.
    builder.getSourceFile = (name) => {
      const file = program.getSourceFile(name);
      if (file !== undefined) (typescript as unknown as Binder).bindSourceFile(file, program.getCompilerOptions());
      return file;
    };
    // tslab only wants those with code, and mostly the cell is the only one.
    builder.getAllDependencies = (file) =>
      program.getSourceFiles().every((other) => other === file || other.isDeclarationFile)
        ? [file.fileName]
        : typescript.createSemanticDiagnosticsBuilderProgram(program, host!).getAllDependencies(file);
    return builder;
  };
}
