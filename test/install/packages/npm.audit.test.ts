/** The course as a package that npm installs again, in a later version. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { chapter, exercise, expectRightAnswer, installed, npm } from "./installed";
import { later, snapshot, solve, start } from "./support";

const there = installed(npm);

test("an update leaves an answer and a chapter that was run as they were", async () => {
  const { folder, tarball, course, fresh, distlab } = there();
  const server = await start(folder, process.execPath, join(course, "app/bin/distlab.mjs"));
  const path = `/api/contents/notebooks/${chapter}.ipynb`;
  const asked = await server.ask("GET", `${path}?content=1`);
  const { content } = (await asked.json()) as { content: { cells: { cell_type: string; source: string }[] } };
  content.cells.find(({ cell_type }) => cell_type === "code")!.source += "\n// Mine.";
  const saved = await server.ask("PUT", path, { type: "notebook", format: "json", content });
  server.stop();
  expect(saved.status).toBe(200);
  const mine = [solve(folder, exercise), join(folder, ".distlab/notebooks", `${chapter}.ipynb`)];
  const texts = mine.map((file) => readFileSync(file, "utf8"));
  // Nothing was written where the next installation replaces everything.
  expect(snapshot(course)).toEqual(fresh);

  npm.install(folder, later(tarball, chapter, exercise));
  expect(distlab("--version")).toBe("99.0.0\n");
  expectRightAnswer(there());
  expect(mine.map((file) => readFileSync(file, "utf8"))).toEqual(texts);
});
