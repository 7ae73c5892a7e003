/** For the cell cache: hashes the files that every compiled cell depends on, and detects imports of other files. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { join } from "node:path";
import type ts from "@tslab/typescript-for-tslab";
import { courseRoot, libraryFolder } from "../../course/paths";
import { tryOrUndefined, hashOf } from "./cell-cache";
import type { TypeScript } from "./patch-typescript";

/** The bundle that the compiler's thread runs. It imports its chunks by content hash, so hashing it covers them too. */
export const compilerThreadPath = (): string => join(courseRoot(), "app/dist/kernel/compiler-thread.js");

export interface CompilerInputs {
  /** A hash of the compiler and the library's declarations. It is the same for every copy of the course. */
  readonly fingerprint: string;
  /** False once a build has modified a hashed file, since the compiler may then have read different types. */
  isUnchanged(): boolean;
}

export function readCompilerInputs(): CompilerInputs {
  const library = libraryFolder();
  const builtFiles = readdirSync(join(library, "dist"), { recursive: true, encoding: "utf8" });
  const declarations = builtFiles.filter((name) => name.endsWith(".d.ts")).toSorted();
  const { resolve } = createRequire(import.meta.url);
  const tslab = resolve("tslab/package.json");
  const paths = [
    compilerThreadPath(),
    tslab,
    createRequire(tslab).resolve("@tslab/typescript-for-tslab/package.json"),
    resolve("@types/node/package.json"),
    join(library, "package.json"),
    ...declarations.map((name) => join(library, "dist", name)),
  ];
  const timestamps = (): string => paths.map((path) => statSync(path).mtimeMs).join();
  const initialTimestamps = timestamps();
  return {
    fingerprint: hashOf([process.platform, ...declarations, ...paths.map((path) => readFileSync(path))]),
    isUnchanged: () => tryOrUndefined(timestamps) === initialTimestamps,
  };
}

/** Matches library files that import TypeScript's own types. Whether those resolve depends on the notebook's folder. */
const typescriptImporterPattern = /^distlab\/dist\/(?:lines\/counters|grade\/compiler)/;

/** Whether the types of an imported module are among the hashed files. */
const isInFingerprint = (module: string): boolean =>
  isBuiltin(module) ||
  (!typescriptImporterPattern.test(module) &&
    /^(?:tslab|distlab(?:\/core|\/protocols|\/dist(?:\/[\w-]+)*)?)$/.test(module));

/** Whether code or declarations refer to a file or a package that the fingerprint does not cover. */
export function importsOtherFiles(typescript: TypeScript, text: string): boolean {
  const moduleName = (node: ts.Node): ts.Node | undefined => {
    if (typescript.isImportDeclaration(node) || typescript.isExportDeclaration(node)) return node.moduleSpecifier;
    if (typescript.isExternalModuleReference(node)) return node.expression;
    if (typescript.isModuleDeclaration(node)) return node.name;
    if (typescript.isImportTypeNode(node)) return (node.argument as ts.LiteralTypeNode).literal;
    const isImport = typescript.isCallExpression(node) && node.expression.kind === typescript.SyntaxKind.ImportKeyword;
    return isImport ? node.arguments[0] : undefined;
  };
  const file = typescript.createSourceFile("cell.ts", `${text}\nexport {};`, typescript.ScriptTarget.Latest);
  // The traversal is iterative, because a deeply nested expression would overflow the stack.
  const nodes: ts.Node[] = [file];
  for (const node of nodes) {
    const name = moduleName(node);
    if (name !== undefined && typescript.isStringLiteralLike(name) && !isInFingerprint(name.text)) return true;
    typescript.forEachChild(node, (child) => void nodes.push(child));
  }
  return file.referencedFiles.length + file.typeReferenceDirectives.length > 0;
}
