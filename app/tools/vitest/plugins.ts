/** The plug-ins of vitest.config.ts, which make every test see the present source. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Plugin } from "vitest/config";
import type { TestSpecification } from "vitest/node";

const root = join(import.meta.dirname, "../../..");
const library = join(root, "lib");
export const withSlashes = (path: string): string => path.replaceAll("\\", "/");

/**
 * The library's suite imports the source, except under `npm test`, because Node loads a build much faster. The other
 * suites start programs that load the build, so they import it too.
 */
const importsSource = (suite: string): boolean => suite === "library" && process.env["DISTLAB_TEST_BUILD"] !== "1";

const entryPoints = new Map([
  ["distlab", "index.ts"],
  ["distlab/core", "core.ts"],
  ["distlab/protocols", "protocols/index.ts"],
]);

const librarySource: Plugin = {
  name: "library-source",
  enforce: "pre",
  resolveId(id) {
    const file = entryPoints.get(id);
    return file && withSlashes(join(library, file));
  },
};

const libraryBuild: Plugin = {
  name: "library-build",
  enforce: "pre",
  resolveId(id, importer) {
    if (id === "distlab") return withSlashes(join(library, "dist/index.js"));
    if (importer === undefined || !id.startsWith(".")) return undefined;
    const path = relative(library, resolve(dirname(importer), id));
    if (path.startsWith("..")) return undefined;
    return [`${path}.js`, `${path}/index.js`].map((file) => withSlashes(join(library, "dist", file))).find(existsSync);
  },
};

/** The smallest target of app/tools/build/build-steps.mjs that a test file needs. */
function buildTargetOf({ moduleId, project }: TestSpecification): string {
  const path = withSlashes(relative(join(root, "test"), moduleId));
  if (/^library\/(?!lines|interface)/.test(path)) return importsSource(project.name) ? "charts" : "library";
  if (/^grading\/class\/(?:portable|handed-out)/.test(path)) return "all";
  // `npm test` never waits for the page's build.
  const needsNoPage =
    /^programs\/[^.]*\.test\.ts$/.test(path) ||
    /^(?:library|smoke|repository|notebooks|grading\/(?:answers|class|labs))\//.test(path) ||
    /^programs\/(?:real|kernel|cluster|etcd|notebook|work|page|site\/reader|cli\/import|course\/(?:evening-tour|short-answers))\b/.test(
      path,
    );
  return needsNoPage ? "commands" : "all";
}

/** @returns whether the targets are now up to date */
async function build(targets: readonly string[]): Promise<boolean> {
  const { isStale } = await import(pathToFileURL(join(root, "app/bin/setup.mjs")).href);
  if (!isStale(targets)) return true;
  const script = join(root, "app/bin/build.mjs");
  return spawnSync(process.execPath, [script, ...targets], { stdio: ["ignore", 2, 2] }).status === 0;
}

/** Builds before every run. A `globalSetup` would build only before the first run of an editor or of watch mode. */
const freshBuild: Plugin = {
  name: "fresh-build",
  configureVitest({ vitest, project }) {
    const testsOfBuild = new Set<string>();
    vitest.config.reporters.push({
      async onTestRunStart(all) {
        const files = all.filter((file) => file.project === project);
        if (files.length === 0) return;
        for (const file of files) if (buildTargetOf(file) !== "charts") testsOfBuild.add(file.moduleId);
        project.provide("isBuilt", await build([...new Set(files.map(buildTargetOf))]));
      },
    });
    // No import leads from these tests to the source, so watch mode would miss its changes.
    vitest.vite.watcher.on("change", (path) => {
      if (!/^(?:lib|app)\/(?!dist\/)/.test(withSlashes(relative(root, path)))) return;
      for (const file of testsOfBuild) vitest.watcher.onFileChange(file);
    });
  },
};

export const pluginsOf = (suite: string): Plugin[] => [importsSource(suite) ? librarySource : libraryBuild, freshBuild];
