/**
 * Makes modules of a course's files, such as an exercise's checks, and runs them with the library that is loaded here.
 */
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { runInThisContext } from "node:vm";
import { scriptOf } from "../bundler";

/**
 * The text of a module that loads a file with checks, and exports its exercise. The file's path is the exercise's id,
 * and the first line of the stub beside it the title: neither need be said again in the checks.
 */
export function exerciseModule(path: string): string {
  const place = path.replace(/\.checks\.ts$/, "");
  const about = JSON.stringify({ id: `${basename(dirname(place))}/${basename(place)}`, title: titleOf(`${place}.ts`) });
  return (
    `import * as checks from ${JSON.stringify(path)};\n` +
    `const { id, title } = ${about};\n` +
    `const given = checks["default"];\n` +
    `const exercise = given && { ...given, id: given.id || id, title: given.title || title };\n` +
    `export default exercise;\n`
  );
}

/** The first line of a stub's opening comment, without its full stop. */
function titleOf(stub: string): string {
  const text = textOf(stub) ?? "";
  return /^\/\*\*\s*(?:\* )?(.*?)\.?\s*(?:\*\/)?$/m.exec(text)?.[1] ?? "";
}

/** Bundles a module with all its imports except the library. @param contents the module's source */
export function bundled(root: string, contents: string): string {
  return scriptOf(join(root, "package.json"), {
    stdin: { contents, resolveDir: root, loader: "ts" },
    platform: "node",
    format: "cjs",
    target: "node20.19",
    external: ["distlab"],
  });
}

/** Runs the text of a module that `bundled` made. @param file its name in stack traces */
export function runModule(text: string, file: string): { readonly [name: string]: unknown } {
  const wrapped = `(function (exports, require, module) {${text}\n})`;
  const make = runInThisContext(wrapped, { filename: file }) as (...given: unknown[]) => void;
  const module = { exports: {} as { [name: string]: unknown } };
  const own = createRequire(__filename);
  make(module.exports, (name: string): unknown => (name === "distlab" ? library() : own(name)), module);
  return module.exports;
}

/** The library that runs here: a second one would have other classes of the same names. */
export const library = (): unknown => createRequire(__filename)("../index");

/** The text of a file, or null where there is none. */
export function textOf(path: string): string | null {
  return existsSync(path) ? readFileSync(path, "utf8") : null;
}
