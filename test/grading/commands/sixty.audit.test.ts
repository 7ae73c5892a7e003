/** The made-up class of sixty, graded as a teacher does: once, then with what the corrections settle. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { dsvFormat } from "d3-dsv";
import { expect, onTestFinished, test } from "vitest";
import { root } from "../class/submissions/class";
import { ids, writeSixty } from "../class/submissions/sixty";

test("sixty learners have one row each, with the score that they deserve", { timeout: 1_800_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), "distlab-sixty-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const { submissions, roster, deserved, corrections } = writeSixty(folder);
  const out = join(folder, "reports");
  const grade = (...more: string[]) => {
    const args = [
      "grade",
      submissions,
      "--out",
      out,
      "--roster",
      roster,
      "--allow-weak-sandbox",
      "--exercise",
      ...ids,
      ...more,
    ];
    return spawnSync(process.execPath, [join(root, "app/bin/distlab.mjs"), ...args], { encoding: "utf8" });
  };
  const report = (name: string): string => readFileSync(join(out, name), "utf8");
  const scores = (): ReadonlyMap<string, readonly number[]> => {
    const [head = [], ...rows] = dsvFormat(",").parseRows(report("scores.csv"));
    const cell = (row: readonly string[], name: string): string => row[head.indexOf(name)] ?? "";
    return new Map(rows.map((row) => [cell(row, "name") || row[0]!, ids.map((id) => Number.parseInt(cell(row, id)))]));
  };
  const points = [
    { right: 11, half: 5, none: 0 },
    { right: 11, half: 0, none: 0 },
  ];
  const right = new Map([...deserved].map(([name, all]) => [name, all.map((quality, at) => points[at]![quality])]));

  expect(grade()).toMatchObject({ status: 1, stdout: expect.stringContaining("Open, so without a score") });
  // A learner has the right scores at once, or none.
  const given = [...scores()].filter(([, earned]) => !earned.some(Number.isNaN));
  expect(given).toEqual(given.map(([name]) => [name, right.get(name)]));
  expect(given.length).toBeGreaterThanOrEqual(36);

  // The teacher writes behind what is listed.
  const listed = report("corrections.csv").split("\r\n");
  const filled = listed.map((line) => {
    const [found = "", , ...rest] = line.split(";");
    return corrections[found] === undefined ? line : [found, corrections[found], ...rest].join(";");
  });
  expect(filled.filter((line, index) => line !== listed[index])).toHaveLength(Object.keys(corrections).length);
  writeFileSync(join(out, "corrections.csv"), filled.join("\r\n"));
  expect(grade("--resume", "--assistants", "Ana", "Ben")).toMatchObject({ status: 0 });
  expect(scores()).toEqual(right);
  const halves = ["Ana", "Ben"].map((name) => report(`by-hand-${name}.csv`).trim().split("\r\n").length - 1);
  expect(halves).toEqual([30, 30]);
});
