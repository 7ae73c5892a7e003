// Writes the modules behind deep imports such as `distlab/dist/sim/node`. The package's `exports` lead only into
// lib/dist/public, so a file of the library is private unless lib/public-names.txt lists it.
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix } from "node:path";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const at = (path) => join(root, "lib", path);

/** Writes `dist/<path>.js` and its declarations. They export all of the file `whole`, and `names` of other files. */
function forward(path, whole, names = {}) {
  const from = (file) => JSON.stringify(`./${posix.relative(posix.dirname(path), file)}`);
  const types = whole === undefined ? [] : [`export * from ${from(whole)};`];
  const values = [];
  for (const [file, list] of Object.entries(names)) {
    types.push(`export { ${list} } from ${from(file)};`);
    for (const name of list.split(/,\s+/).filter((each) => !each.startsWith("type "))) {
      const [present, former = present] = name.split(" as ");
      values.push(`module.exports.${former} = require(${from(file)}).${present};`);
    }
  }
  // Node finds the names for `import { … }` in both forms.
  if (whole !== undefined) {
    const loaded = `require(${from(whole)})`;
    values.unshift(`module.exports = ${values.length === 0 ? loaded : `{ ...${loaded} }`};`);
  }
  replaceFile(at(`dist/${path}.js`), `${values.join("\n")}\n`);
  replaceFile(at(`dist/${path}.d.ts`), `${types.join("\n")}\n`);
}

/** @returns the modules that it wrote, by their paths below `dist/` */
export function writePublicPaths() {
  const load = createRequire(import.meta.url);
  const { movedFiles } = load(at("dist/aliases/files.js"));
  const { movedNames } = load(at("dist/aliases/moved-names.js"));
  const written = new Set();
  for (const path of new Set(readFileSync(at("public-names.txt"), "utf8").match(/^[\w/-]+/gm))) {
    const isInPlace = existsSync(at(`${path}.ts`));
    // A former file is also found on the disk, by tools that do not read `exports`.
    if (!isInPlace) forward(path, movedFiles[path], movedNames[path]);
    forward(`public/${path}`, path, isInPlace ? movedNames[path] : {});
    written.add(path).add(`public/${path}`);
  }
  return written;
}
