/** `explore` in searches that are long or never end. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { describe, expect, test } from "vitest";
import { explore } from "../../../../lib/verify/explore";
import type { Progress } from "../../../../lib/verify/explore";
import { exploreMachine } from "./machine";
import { endless, growing, invariants } from "./limits-setup";

test("a process with a small heap survives an endless machine, and says how far it went", () => {
  const folder = mkdtempSync(join(tmpdir(), "explore-"));
  const outfile = join(folder, "endless.cjs");
  const contents = `
    import { exploreMachine } from "./test/library/verify/explore/machine";
    const step = (list, last) => ({ list: [...list.slice(-40), last] });
    const next = ({ list }) => [step(list, list.at(-1) + 1), step(list, list[0] + 1)];
    console.log(String(exploreMachine({ machine: { initial: { list: [0] }, next } })));`;
  try {
    buildSync({
      stdin: { contents, resolveDir: process.cwd() },
      outfile,
      bundle: true,
      platform: "node",
      format: "cjs",
    });
    const { status, stdout } = spawnSync(process.execPath, ["--max-old-space-size=60", outfile], { encoding: "utf8" });
    expect(stdout).toMatch(/checked [\d,]+ states up to depth \d+, then ran out of memory/);
    expect(status).toBe(0);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("progress is reported while it runs", () => {
  const reports: Progress[] = [];
  const within = (): boolean => reports.length < 3;
  exploreMachine({ machine: endless, within, onProgress: (progress) => reports.push(progress) });
  const [first, , last] = reports;
  expect(last!.distinct).toBeGreaterThan(first!.distinct);
  expect(last!.milliseconds).toBeGreaterThan(first!.milliseconds);
  expect(last!.waiting).toBeGreaterThan(0);
  expect(last!.generated).toBeGreaterThan(last!.distinct);
});

describe("what never ends", () => {
  test("goes on for as long as it is asked to, and then needs no advice", () => {
    const found = explore({ protocol: growing, properties: invariants, limits: { depth: 12_000 } });
    expect(found).toMatchObject({ distinct: 12_001, stoppedBy: "depth" });
    expect(found.advice).toBeUndefined();
  });
});
