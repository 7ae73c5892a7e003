/**
 * tslab makes two programs for each cell, each with about 500 files. For every program, TypeScript's usual builder
 * finds all dependencies between files. tslab does not need that: it names the files to compile.
 */
import type ts from "@tslab/typescript-for-tslab";
import type { TypeScript } from "./tslab";

/** What the compiler exports without declaring it. */
interface Binder {
  bindSourceFile(file: ts.SourceFile, options: ts.CompilerOptions): void;
}

/** A watching host forgets the files that a new program does not use. This method is not declared either. */
interface Forgetful {
  onReleaseOldSourceFile(file: ts.SourceFile, ...rest: unknown[]): void;
}

/** Keeps the library's types when a cell does not use them, so that the next cell need not read them again. */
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
    // tslab reads the names that a file declares, and binding finds them. A type checker also binds, but takes longer.
    builder.getSourceFile = (name) => {
      const file = program.getSourceFile(name);
      if (file !== undefined) (typescript as unknown as Binder).bindSourceFile(file, program.getCompilerOptions());
      return file;
    };
    // tslab needs only the dependencies that contain code. Usually that is only the cell.
    builder.getAllDependencies = (file) =>
      program.getSourceFiles().every((other) => other === file || other.isDeclarationFile)
        ? [file.fileName]
        : typescript.createSemanticDiagnosticsBuilderProgram(program, host!).getAllDependencies(file);
    return builder;
  };
}
