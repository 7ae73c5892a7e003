// Finds the answers that an argument of `npm test` or Vitest names.
import { existsSync, readdirSync } from "node:fs";
import { join, relative, resolve } from "node:path";

const root = join(import.meta.dirname, "../..");
const withSlashes = (path) => path.replaceAll("\\", "/");

/**
 * @param {string} argument a path below `exercises/`, or its beginning. Any other filter names no answer
 * @param {string} cwd the folder to which it is relative
 * @returns {{ path: string, isNamed: boolean }[]} paths in the course; `isNamed` if the argument is that very file
 */
export function answersAt(argument, cwd) {
  const start = withSlashes(relative(root, resolve(cwd, withSlashes(argument)))).toLowerCase();
  const checks = join(root, "test/exercises");
  // The bare word selects the tests that have it in their names.
  if (argument.toLowerCase() === "exercises" || !`${start}/`.startsWith("exercises/") || !existsSync(checks)) return [];
  return readdirSync(checks, { recursive: true })
    .map(withSlashes)
    .filter((path) => /^\d\d-[^/]+\/[^/]+\.checks\.ts$/.test(path))
    .map((path) => `exercises/${path.replace(/\.checks\.ts$/, ".ts")}`)
    .filter((path) => path.toLowerCase().startsWith(start))
    .map((path) => ({ path, isNamed: [start, `${start}.ts`].includes(path.toLowerCase()) }));
}
