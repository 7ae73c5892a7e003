/** How little the command line loads before it knows the command. */
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { expect, test } from "vitest";

test("the overview loads commander and nothing else; a command's own packages wait until it is called", async () => {
  const entry = fileURLToPath(new URL("../../../app/cli/main.ts", import.meta.url));
  const built = await build({
    entryPoints: [entry],
    outdir: "unused",
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    platform: "node",
    format: "esm",
    packages: "external",
  });
  const { outputs } = built.metafile;
  const loaded = new Set<string>();
  const visit = (path: string): void => {
    for (const { path: to, kind, external } of outputs[path]!.imports) {
      if (kind !== "import-statement" || loaded.has(to)) continue;
      loaded.add(to);
      if (external !== true) visit(to);
    }
  };
  const main = Object.keys(outputs).find((path) => outputs[path]!.entryPoint?.endsWith("cli/main.ts"));
  visit(main!);
  expect([...loaded].filter((name) => !name.startsWith("node:") && !name.startsWith("unused"))).toEqual(["commander"]);
});
