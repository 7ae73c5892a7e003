/** The commands find each file where the build has put it. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

test("each file in app/dist/ that the commands' source names exists", () => {
  const sources = globSync("app/{cli,cluster,course,kernel,server,site}/**/*.ts", { cwd: root });
  const named = sources.flatMap(
    (path) => readFileSync(join(root, path), "utf8").match(/(?<=")app\/dist\/[\w/-]+\.\w+(?=")/g) ?? [],
  );
  expect(named.length).toBeGreaterThan(5);
  // Only the page's build writes the licences.
  expect(named.filter((path) => !path.endsWith("licences.txt") && !existsSync(join(root, path)))).toEqual([]);
});
