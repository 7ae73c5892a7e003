// The library's protocols with counters, which kernels load in place of the plain ones, and their texts for the page.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire, SourceMap } from "node:module";
import { join } from "node:path";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const require = createRequire(import.meta.url);
const folder = join(root, "lib/protocols");
const [codePath, filesPath] = ["counted-protocols", "protocol-files"].map((name) =>
  join(root, `app/dist/${name}.json`),
);

/** A clone on Windows may have other line ends; the build is the same everywhere. */
const textOf = (path) => readFileSync(path, "utf8").replaceAll("\r\n", "\n");
const hashOf = (text) => createHash("sha256").update(text).digest("hex").slice(0, 8);
const read = (path) => JSON.parse(readFileSync(path, "utf8"));

function compiled(ts, text) {
  const compilerOptions = {
    target: "ES2022",
    module: "CommonJS",
    esModuleInterop: true,
    newLine: "lf",
    sourceMap: true,
  };
  const { outputText, sourceMapText } = ts.transpileModule(text, { compilerOptions });
  const map = new SourceMap(JSON.parse(sourceMapText));
  const source = ({ line, column }) => {
    const { originalLine, originalColumn } = map.findEntry(line - 1, column - 1);
    return originalLine === undefined ? undefined : { line: originalLine + 1, column: originalColumn + 1 };
  };
  return { code: outputText.replace(/\/\/# sourceMappingURL=.*$/, ""), source };
}

/** Instruments the protocols, reusing the last build's result for unchanged files. Needs the built library. */
export function countProtocols() {
  const counters = join(root, "lib/dist/lines/counters.js");
  const { hasRules, isProtocolFile, protocolName } = require(join(root, "lib/dist/lines/names.js"));
  const tools = [counters, join(root, "lib/lines/marks.ts"), new URL(import.meta.url)].map(textOf).join("");
  const [oldCode, oldFiles] = [codePath, filesPath].every(existsSync) ? [read(codePath), read(filesPath)] : [{}, {}];
  const [code, files] = [{}, {}];
  const paths = readdirSync(folder, { recursive: true }).map((path) => String(path).replaceAll("\\", "/"));
  for (const path of paths.filter(isProtocolFile).toSorted()) {
    const [name, text] = [path.slice(0, -3), textOf(join(folder, path))];
    // The key lets a page verify that it shows the same source as the kernel runs.
    const key = `${name} ${hashOf(tools + text)}`;
    if (oldFiles[key] && oldCode[name]?.includes(key)) {
      [code[name], files[key]] = [oldCode[name], oldFiles[key]];
      continue;
    }
    const ts = require("typescript");
    const [written, script] = [{ name: `${protocolName(path)}.ts`, text }, compiled(ts, text)];
    const counted = hasRules(path)
      ? require(counters).withCounters(ts, written, "__code", script)
      : { file: { ...written, rules: [], sites: [] }, code: script.code };
    code[name] = counted.code.replace('"use strict";', `$& const __code = ${JSON.stringify(key)};`);
    files[key] = counted.file;
  }
  return { outputs: [replaceFile(codePath, JSON.stringify(code)), replaceFile(filesPath, JSON.stringify(files))] };
}

/** The instrumented JavaScript, by path below `protocols/` without the extension. */
export const countedProtocols = () => read(codePath);

/** Gives the page the modules that app/page/lines/built.d.ts declares. */
export const protocolModules = {
  name: "protocol-modules",
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^built:protocol-/ }, ({ path }) => ({
      path: path.slice("built:".length),
      namespace: "built",
    }));
    onLoad({ filter: /./, namespace: "built" }, ({ path }) => {
      const { summaryOf } = require(join(root, "lib/dist/lines/names.js"));
      const files = read(filesPath);
      const summaries = Object.values(files).map(({ name, text }) => [name.slice(0, -3), summaryOf(text)]);
      const value = path === "protocol-files" ? files : Object.fromEntries(summaries);
      return { contents: `export default JSON.parse(${JSON.stringify(JSON.stringify(value))});` };
    });
  },
};
