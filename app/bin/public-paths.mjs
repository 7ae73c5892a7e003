// Writes the modules behind deep imports such as `distlab/dist/sim/node`. The package's `exports` lead only into
// lib/dist/public, so a file of the library is private unless lib/public-names.txt lists it.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const fromLib = (path) => join(root, "lib", path);

/** Parses an export list without its types: "a as b, type C, d" gives `[["a", "b"], ["d"]]`. */
const valueExportsOf = (list) =>
  list.split(/,\s+/).flatMap((entry) => (entry.startsWith("type ") ? [] : [entry.split(" as ")]));

/**
 * Writes `dist/<path>.js` and its declarations, which re-export all of the file `mainFile`, and `names` of other files.
 */
function writeForwarder(path, mainFile, names = {}) {
  const importPathOf = (file) => JSON.stringify(`./${posix.relative(posix.dirname(path), file)}`);
  const types = mainFile === undefined ? [] : [`export * from ${importPathOf(mainFile)};`];
  const values = [];
  for (const [file, list] of Object.entries(names)) {
    types.push(`export { ${list} } from ${importPathOf(file)};`);
    for (const [currentName, legacyName = currentName] of valueExportsOf(list)) {
      values.push(`module.exports.${legacyName} = require(${importPathOf(file)}).${currentName};`);
    }
  }
  // Node can detect the named exports for `import { … }` in both of these forms of `module.exports`.
  if (mainFile !== undefined) {
    const requireCall = `require(${importPathOf(mainFile)})`;
    values.unshift(`module.exports = ${values.length === 0 ? requireCall : `{ ...${requireCall} }`};`);
  }
  replaceFile(fromLib(`dist/${path}.js`), `${values.join("\n")}\n`);
  replaceFile(fromLib(`dist/${path}.d.ts`), `${types.join("\n")}\n`);
}

/**
 * Appends a built file's former export names to it, replacing those that an earlier build appended.
 * @param list an export list, such as "newName as oldName"
 */
function appendAliases(path, list) {
  const marker = "\n// Former names\n";
  const assignments = valueExportsOf(list).map(([current, legacy]) => `exports.${legacy} = exports.${current};`);
  for (const [extension, text] of Object.entries({ js: assignments.join("\n"), "d.ts": `export { ${list} };` })) {
    const file = fromLib(`dist/${path}.${extension}`);
    const [code] = readFileSync(file, "utf8").split(marker);
    replaceFile(file, `${code}${marker}${text}\n`);
  }
}

/** Writes a forwarding module for each public path. @returns their paths below `dist/` */
export function writePublicPaths() {
  const load = createRequire(import.meta.url);
  const { movedFiles } = load(fromLib("dist/aliases/files.js"));
  const { movedNames } = load(fromLib("dist/aliases/moved-names.js"));
  const { renamedExports } = load(fromLib("dist/aliases/renamed-exports.js"));
  for (const [path, list] of Object.entries(renamedExports)) appendAliases(path, list);
  const writtenPaths = new Set();
  for (const path of new Set(readFileSync(fromLib("public-names.txt"), "utf8").match(/^[\w/-]+/gm))) {
    const hasSource = existsSync(fromLib(`${path}.ts`));
    // A moved file also gets a forwarding module at its old path, for tools that ignore package.json's `exports`.
    if (!hasSource) writeForwarder(path, movedFiles[path], movedNames[path]);
    writeForwarder(`public/${path}`, path, hasSource ? movedNames[path] : {});
    writtenPaths.add(path).add(`public/${path}`);
  }
  return writtenPaths;
}
