// Writes the modules behind deep imports such as `distlab/dist/sim/node`. The package's `exports` lead only into
// lib/dist/public, so a file of the library is private unless lib/public-names.txt lists it.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const fromLib = (path) => join(root, "lib", path);

/**
 * Writes `dist/<path>.js` and its declarations, which re-export all of the file `mainFile`, and `names` of other files.
 */
function writeForwarder(path, mainFile, names = {}) {
  const importPathOf = (file) => JSON.stringify(`./${posix.relative(posix.dirname(path), file)}`);
  const types = mainFile === undefined ? [] : [`export * from ${importPathOf(mainFile)};`];
  const values = [];
  for (const [file, list] of Object.entries(names)) {
    types.push(`export { ${list} } from ${importPathOf(file)};`);
    for (const name of list.split(/,\s+/).filter((entry) => !entry.startsWith("type "))) {
      const [currentName, legacyName = currentName] = name.split(" as ");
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

/** Writes a forwarding module for each public path. @returns their paths below `dist/` */
export function writePublicPaths() {
  const load = createRequire(import.meta.url);
  const { movedFiles } = load(fromLib("dist/aliases/files.js"));
  const { movedNames } = load(fromLib("dist/aliases/moved-names.js"));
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
