// Builds the library: CommonJS with declarations for Node and notebooks, and ES modules of its two narrow entries for browsers.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, posix } from "node:path";
import { build } from "esbuild";
import { replaceFile } from "./replace-files.mjs";
import { root } from "./setup.mjs";

const at = (path) => join(root, path);

async function compile() {
  const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript-native/package.json")), "bin/tsc");
  const tsc = spawn(process.execPath, [compiler, "-p", at("lib/tsconfig.json")], { stdio: "inherit" });
  const [status] = await once(tsc, "exit");
  if (status !== 0) throw new Error("the library does not compile");
}

/** The compiler leaves the output of source files that were deleted. */
function removeOrphans(movedFiles) {
  for (const built of readdirSync(at("lib/dist"), { recursive: true })) {
    const source = built.replace(/\.(?:d\.ts|js)(?:\.map)?$/, ".ts");
    if (Object.hasOwn(movedFiles, source.slice(0, -3).replaceAll("\\", "/"))) continue;
    if (source !== built && !existsSync(at(`lib/${source}`))) rmSync(at(`lib/dist/${built}`));
  }
}

/** Programs that import a file of the library by its path find it where an earlier release had it. */
function forwardMovedFiles(movedFiles) {
  for (const [former, present] of Object.entries(movedFiles)) {
    const path = JSON.stringify(`./${posix.relative(posix.dirname(former), present)}`);
    replaceFile(at(`lib/dist/${former}.js`), `module.exports = require(${path});\n`);
    replaceFile(at(`lib/dist/${former}.d.ts`), `export * from ${path};\n`);
  }
}

/** One module for each entry, and the code that both share: a bundler takes from them only what a program uses. */
export async function buildForBrowsers() {
  const outdir = at("lib/dist/browser");
  const withoutNode = at("app/bin/without-node.mjs");
  rmSync(outdir, { recursive: true, force: true, maxRetries: 5 });
  const { metafile } = await build({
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
    metafile: true,
    logLevel: "warning",
  });
  return { metafiles: [metafile], outputs: [outdir] };
}

export async function buildLibrary({ lostOutput }) {
  // The incremental compiler does not notice that a file which it wrote is gone.
  if (lostOutput) rmSync(at("lib/dist/.tsbuildinfo"), { force: true });
  await compile();
  const { movedFiles } = createRequire(import.meta.url)(at("lib/dist/aliases/files.js"));
  removeOrphans(movedFiles);
  forwardMovedFiles(movedFiles);
  return { outputs: [at("lib/dist")] };
}
