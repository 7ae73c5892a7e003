/**
 * Stock tslab does not find a variable of an earlier cell in `{ name }` (see app/kernel/compiler/tslab-rewrite-fixes.ts): "name is not
 * defined". The chapters also run there, so they write `{ name: name }` or spread what they share.
 */
import ts from "typescript";

/** The names in `{ name }` that the code does not declare itself. */
export function fromElsewhere(code: string): string[] {
  const file = ts.createSourceFile("/cell.ts", code, ts.ScriptTarget.ES2022, true);
  const host: ts.CompilerHost = {
    fileExists: (path) => path === "/cell.ts",
    getCanonicalFileName: (path) => path,
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => "/lib.d.ts",
    getNewLine: () => "\n",
    getSourceFile: (path) => (path === "/cell.ts" ? file : undefined),
    readFile: () => undefined,
    useCaseSensitiveFileNames: () => true,
    writeFile: () => {},
  };
  const checker = ts.createProgram(["/cell.ts"], { noLib: true, noResolve: true, types: [] }, host).getTypeChecker();
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isShorthandPropertyAssignment(node) && !checker.getShorthandAssignmentValueSymbol(node)?.declarations) {
      found.push(node.name.text);
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}
