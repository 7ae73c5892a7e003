// Builds the library: CommonJS with declarations for Node and notebooks, and ES modules of its two narrow entries for browsers.
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, posix } from "node:path";
import { build } from "esbuild";
import { root } from "./setup.mjs";

const at = (path) => join(root, path);

function compile() {
  const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript-native/package.json")), "bin/tsc");
  const tsc = spawnSync(process.execPath, [compiler, "-p", at("lib/tsconfig.json")], { stdio: "inherit" });
  if (tsc.status !== 0) throw new Error("the library does not compile");
  // The compiler leaves what it once made of files that are gone.
  for (const built of readdirSync(at("lib/dist"), { recursive: true })) {
    const source = built.replace(/\.(?:d\.ts|js)(?:\.map)?$/, ".ts");
    if (source !== built && !existsSync(at(`lib/${source}`))) rmSync(at(`lib/dist/${built}`));
  }
}

/** Programs that import a file of the library by its path find it where an earlier release had it. */
function forwardMovedFiles() {
  const { movedFiles } = createRequire(import.meta.url)(at("lib/dist/aliases/files.js"));
  for (const [former, present] of Object.entries(movedFiles)) {
    const path = JSON.stringify(`./${posix.relative(posix.dirname(former), present)}`);
    mkdirSync(dirname(at(`lib/dist/${former}`)), { recursive: true });
    writeFileSync(at(`lib/dist/${former}.js`), `module.exports = require(${path});\n`);
    writeFileSync(at(`lib/dist/${former}.d.ts`), `export * from ${path};\n`);
  }
}

/** One module for each entry, and the code that both share: a bundler takes from them only what a program uses. */
async function buildForBrowsers() {
  const outdir = at("lib/dist/browser");
  const withoutNode = at("app/bin/without-node.mjs");
  rmSync(outdir, { recursive: true, force: true, maxRetries: 5 });
  await build({
    entryPoints: {
      core: at("lib/core.ts"),
      protocols: at("lib/protocols/index.ts"),
      // These only cut the core into parts, so that a bundler can leave out a whole part.
      "parts/seeds": at("lib/seeds/index.ts"),
      "parts/adversary": at("lib/adversary/index.ts"),
      "parts/history": at("lib/verify/history/index.ts"),
      "parts/space-time": at("lib/draw/space-time.ts"),
      "parts/timeline": at("lib/draw/timeline.ts"),
    },
    outdir,
    outExtension: { ".js": ".mjs" },
    absWorkingDir: root,
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    alias: { "node:module": withoutNode, "node:os": withoutNode, "node:v8": withoutNode },
    inject: [withoutNode],
    define: { __filename: '""' },
    logLevel: "warning",
  });
}

export async function buildLibrary() {
  compile();
  forwardMovedFiles();
  await buildForBrowsers();
}
