/** Starts the newer TypeScript that editors use. A tab downloads it only when tslab's compiler objects to an answer. */
import type { Compiler } from "../../lib/grade/compiler/compile";
import { compilerSystem } from "./compiler-system";
import { evaluate } from "./evaluate";

/** What editor-compiler.js exports: the compiler, and its own declarations of JavaScript by their file names. */
interface EditorCompilerScript {
  readonly typescript: Compiler & { setSys(system: unknown): void };
  readonly declarations: { readonly [name: string]: string };
}

const folder = "/editor-ts/";

/** @param script the text of editor-compiler.js */
export function startEditorCompiler(script: string): Compiler {
  const { typescript, declarations } = evaluate(
    `(() => {${script}\nreturn part; })()`,
    "editor-compiler.js",
  ) as EditorCompilerScript;
  const system = compilerSystem() as Compiler["sys"];
  const readFile = (path: string): string | undefined =>
    path.startsWith(folder) ? declarations[path.slice(folder.length)] : system.readFile(path);
  typescript.setSys({
    ...system,
    readFile,
    fileExists: (path: string) => readFile(path) !== undefined,
    getExecutingFilePath: () => `${folder}typescript.js`,
  });
  return typescript;
}
