// Builds the library: CommonJS with declarations for Node and notebooks, and ES modules of its two narrow entries for
// browsers.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { writePublicPaths } from "./public-paths.mjs";
import { root } from "./setup.mjs";

const at = (path) => join(root, path);

async function compile() {
  const compiler = join(dirname(createRequire(import.meta.url).resolve("typescript-native/package.json")), "bin/tsc");
  const tsc = spawn(process.execPath, [compiler, "-p", at("lib/tsconfig.json")], { stdio: "inherit" });
  const [status] = await once(tsc, "exit");
  if (status !== 0) throw new Error("the library does not compile");
}

/** The compiler leaves the output of source files that were deleted. */
function removeOrphans(forwarders) {
  for (const built of readdirSync(at("lib/dist"), { recursive: true })) {
    const source = built.replace(/\.(?:d\.ts|js)(?:\.map)?$/, ".ts");
    if (forwarders.has(source.slice(0, -3).replaceAll("\\", "/"))) continue;
    if (source !== built && !existsSync(at(`lib/${source}`))) rmSync(at(`lib/dist/${built}`));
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
      "parts/sequential": at("lib/sequential/index.ts"),
      "parts/explore": at("lib/verify/explore/explore.ts"),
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
  removeOrphans(writePublicPaths());
  return { outputs: [at("lib/dist")] };
}
