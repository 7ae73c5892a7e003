// Packs the library for the browser kernel: a core that most cells use, and parts that load when a cell first names
// them. Each compiled file is wrapped in a function, because a bundler would rewrite its code.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative } from "node:path";
import { transform } from "esbuild";
import { countedProtocols } from "./count-protocols.mjs";
import { root } from "./setup.mjs";

const require = createRequire(import.meta.url);
const library = join(root, "lib/dist");
/** The library's path in the browser's virtual file system. */
const place = "/course/lib/dist";

const nameOf = (path) => relative(library, path).replaceAll("\\", "/");

/**
 * Files without a source only forward former paths, which the browser kernel never offered. `step.js` counts if
 * `step/index.ts` exists, since Node resolves it first.
 */
const hasSource = (name) => [".ts", "/index.ts"].some((end) => existsSync(join(root, "lib", name.slice(0, -3) + end)));

/** Files that load lazily, together with anything that only they import. */
const isLater = (name) =>
  /^(?:(?:aliases|experiments|grade|labs|protocols|real|seeds|verify|what-if)\/|draw\/figure)/.test(name) &&
  name !== "grade/predict.js";

/** Cells print functions from these files, so they are not minified. */
const isPrinted = (name) => /^(?:protocols|structures)\//.test(name);

/** Loads the library, and finds the file that defines each export. Re-exports are only getters. */
function findExports() {
  const index = require.resolve(join(library, "index.js"));
  const exported = require(index);
  const files = Object.values(require.cache).filter(({ filename }) => filename.startsWith(library));
  const isFrom = (file, name) =>
    Object.getOwnPropertyDescriptor(file.exports, name)?.value === exported[name] && file.filename !== index;
  return Object.keys(exported).map((name) => {
    const file = files.find((one) => isFrom(one, name));
    return { name, file: file === undefined ? undefined : nameOf(file.filename) };
  });
}

/** These files and their transitive dependencies. */
function withNeeds(texts, names) {
  const found = new Set();
  const add = (name) => {
    if (found.has(name)) return;
    found.add(name);
    for (const [, id] of texts.get(name).matchAll(/\brequire\("(\.[^"]*)"\)/g)) {
      const path = nameOf(require.resolve(join(library, dirname(name), id)));
      if (texts.has(path)) add(path);
    }
  };
  for (const name of names) add(name);
  return found;
}

/**
 * An index whose exports load their files when they are first used. Those without a file of their own load everything.
 */
function lazyIndex(exports) {
  const getters = exports.map(
    ({ name, file = "whole.js" }) =>
      `${JSON.stringify(name)}: { enumerable: true, get: () => require("./${file}").${name} }`,
  );
  return `Object.defineProperty(exports, "__esModule", { value: true });
Object.defineProperties(exports, {${getters.join(",\n")}});`;
}

async function compact(name, text) {
  const bare = text.replace(/^ *\/\*\*[^]*?\*\/\n/gm, "").replace(/^\/\/.*$/gm, "");
  return isPrinted(name)
    ? bare
    : (await transform(bare, { minifyWhitespace: true, minifySyntax: true, target: "es2022" })).code;
}

async function scriptOf(variable, texts, names) {
  const files = [...names].map(async (name) => {
    const text = await compact(name, texts.get(name));
    return `${JSON.stringify(`${place}/${name}`)}: function (exports, require, module, __filename, __dirname) {${text}\n}`;
  });
  return `const ${variable} = {${(await Promise.all(files)).join(",\n")}};\n`;
}

/** The lazy part of a file: "figures", one per protocol folder, or "library", which contains all lazy files. */
function partOf(file = "") {
  if (file === "draw/figure.js") return "figures";
  const subject = /^protocols\/([\w-]+)\//.exec(file)?.[1];
  return subject === undefined ? "library" : `protocols-${subject}`;
}

/** @returns the first script, and each part's name, exports and script */
export async function libraryScripts() {
  const names = readdirSync(library, { recursive: true })
    .map(String)
    .filter((name) => name.endsWith(".js") && hasSource(name));
  const texts = new Map(names.map((name) => [name.replaceAll("\\", "/"), readFileSync(join(library, name), "utf8")]));
  for (const [name, code] of Object.entries(countedProtocols())) texts.set(`protocols/${name}.js`, code);
  const exports = findExports();
  texts.set("whole.js", texts.get("index.js"));
  const isFirst = ({ file }) => file !== undefined && !isLater(file);
  const first = withNeeds(
    texts,
    exports.filter(isFirst).map(({ file }) => file),
  );
  texts.set("index.js", lazyIndex(exports));
  first.add("index.js");
  const later = exports.filter(({ file }) => !first.has(file));
  const parts = [...new Set(later.map(({ file }) => partOf(file)))].map(async (part) => {
    const own = later.filter(({ file }) => partOf(file) === part);
    const ownFiles = own.map(({ file }) => file);
    const needed = part === "library" ? texts.keys() : withNeeds(texts, ownFiles);
    const files = [...needed].filter((name) => !first.has(name));
    return { part, names: own.map(({ name }) => name), script: await scriptOf("distlabLaterFiles", texts, files) };
  });
  return { first: await scriptOf("distlabLibrary", texts, first), parts: await Promise.all(parts) };
}
