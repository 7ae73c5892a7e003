/** Prints the type errors of a user's file for `explore` and `seeds`. Only the compiler finds a misspelt field. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { grading } from "distlab";
import type { Context } from "../context";

const maxErrors = 10;
/** The type check is made for answers, which have no imports and nothing of Node. This file may use both. */
const answersOnlyPattern = /^Cannot find module |^An import path |\ban answer\b|on type 'ImportMeta'/;
const moduleVariables = new Set(["require", "module", "__dirname", "__filename"]);

function appliesToFile({ message }: { readonly message: string }): boolean {
  const name = /^Cannot find name '(\w+)'/.exec(message)?.[1] ?? "";
  return !answersOnlyPattern.test(message) && !(name in globalThis) && !moduleVariables.has(name);
}

/** They go to standard error, and change no verdict. A file that is not TypeScript, or cannot be read, is skipped. */
export async function printTypeErrors(file: string, { cwd, root, error }: Context): Promise<void> {
  const path = resolve(cwd, file);
  const text = /\.[cm]?ts$/.test(path) ? await readFile(path, "utf8").catch(() => undefined) : undefined;
  if (text === undefined) return;
  // The check declares only the names that a file imports. This line declares the rest, which its own modules may need.
  const wholeLibrary = /\bfrom\s+["']\./.test(text) ? '\nimport "distlab";' : "";
  const content = text.replaceAll(/(["'])distlab\/(?:core|protocols)\1/g, '"distlab"') + wholeLibrary;
  const errors = (await grading.diagnose(root, path, content)).filter(appliesToFile);
  if (errors.length === 0) return;
  error.line("TypeScript says (--no-types skips this check):");
  for (const { line, message } of errors.slice(0, maxErrors)) error.line(`  ${file}:${line}: ${message}`);
  if (errors.length > maxErrors) error.line(`  and ${errors.length - maxErrors} more`);
}
