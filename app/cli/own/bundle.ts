/** Bundles a user's file and its imports into a module that Node can load. */
import { rmSync, statSync } from "node:fs";
import { mkdtemp, readFile, realpath } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, extname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, transform } from "esbuild";
import type { BuildFailure, BuildOptions, Plugin } from "esbuild";
import type { Context } from "../context";
import { CommandError, UsageError } from "../errors";

/** CommonJS packages call `require`, which an ES module lacks. */
const requireFor = (path: string): string =>
  `import { createRequire as requireFrom } from "node:module"; var require = requireFrom(${JSON.stringify(path)});`;

/** Resolves `distlab`, `distlab/core` and `distlab/protocols` to this URL, for `import` and `require`. */
const libraryAt = (url: string): Plugin => ({
  name: "library",
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^distlab(?:\/core|\/protocols)?$/ }, ({ kind }) =>
      kind === "require-call" ? { path: "distlab", namespace: "required" } : { path: url, external: true },
    );
    onLoad({ filter: /^/, namespace: "required" }, () => ({
      contents: 'import library from "distlab"; module.exports = library;',
    }));
  },
});

/** Preserves each source file's `import.meta.url`, `__dirname` and the like in the bundle. */
const ownPlaces: Plugin = {
  name: "own-places",
  setup({ onLoad }) {
    onLoad({ filter: /\.[cm]?[jt]s$/, namespace: "file" }, async ({ path }) => {
      const text = await readFile(path, "utf8");
      if (!/import\.meta\.(?:url|dirname|filename)|__dirname|__filename/.test(text)) return undefined;
      const [file, folder] = [JSON.stringify(path), JSON.stringify(dirname(path))];
      const { code } = await transform(text, {
        loader: extname(path).endsWith("ts") ? "ts" : "js",
        target: "node20.19",
        sourcefile: path,
        sourcemap: "inline",
        define: {
          "import.meta.url": JSON.stringify(pathToFileURL(path).href),
          "import.meta.filename": file,
          "import.meta.dirname": folder,
          __filename: file,
          __dirname: folder,
        },
      });
      return { contents: code, loader: "js" };
    });
  },
};

/**
 * A `tsconfig.json` is read only where an import needs its `paths`: its other settings would change what a file means
 * from one folder to the next.
 */
const buildWithAliases = (options: BuildOptions): Promise<unknown> =>
  build({ ...options, tsconfigRaw: {} }).catch((error: Partial<BuildFailure>) => {
    if (error.errors?.[0]?.text.startsWith("Could not resolve") !== true) throw error;
    return build(options);
  });

/**
 * Bundles the file, passes the bundle's URL to `use`, and deletes it afterwards. `distlab` always resolves to this
 * course's library.
 * @param file as it was typed
 */
export async function withModule<Result>(
  file: string,
  { cwd, root }: Context,
  use: (url: string) => Promise<Result>,
): Promise<Result> {
  const path = resolve(cwd, file);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    throw new UsageError(`there is no file ${file}`, "distlab new my-protocol makes one: my-protocol/protocol.ts.");
  }
  const library = pathToFileURL(join(root, "lib/dist/index.js")).href;
  const folder = await realpath(await mkdtemp(join(tmpdir(), "distlab-file-")));
  const outfile = join(folder, "file.mjs");
  // A program may end the process while it is loaded.
  const remove = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  process.once("exit", remove);
  try {
    await buildWithAliases({
      entryPoints: [path],
      absWorkingDir: cwd,
      bundle: true,
      platform: "node",
      format: "esm",
      target: "node20.19",
      plugins: [libraryAt(library), ownPlaces],
      banner: { js: requireFor(path) },
      sourcemap: "inline",
      outfile,
      logLevel: "silent",
    }).catch((error: Partial<BuildFailure>) => {
      const [first] = error.errors ?? [];
      const { file: where, line } = first?.location ?? {};
      const other = where === undefined || resolve(cwd, where) === path ? "" : ` of ${where}`;
      throw new CommandError(`${file}: ${first?.text ?? String(error)}${line ? ` (line ${line}${other})` : ""}`);
    });
    return await use(pathToFileURL(outfile).href);
  } finally {
    process.off("exit", remove);
    remove();
  }
}
