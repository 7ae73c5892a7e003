/** `distlab reset --predictions`. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commandLine } from "./fakes";

const chapter = "05-two-generals";

test("reset takes predictions back, those of a chapter or all, and keeps them", async () => {
  const { root, type } = commandLine({ course: join(import.meta.dirname, "../../..") });
  const path = join(root, ".distlab/predictions.json");
  const made = (of: string) => ({ id: of, answer: "never", confidence: 0.8, at: "2026-01-01T00:00:00.000Z" });
  mkdirSync(join(root, ".distlab"), { recursive: true });
  const ours = `${chapter}/exactly-one-bob`;
  writeFileSync(path, JSON.stringify({ [ours]: made(ours), "99-other/one": made("99-other/one") }));
  const { out } = await type("reset", "--predictions", "05");
  const [, kept = ""] = /1 prediction is reset; a backup is in (\S+)\./.exec(out) ?? [];
  expect(JSON.parse(readFileSync(join(root, kept), "utf8"))).toEqual([made(ours)]);
  expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({ "99-other/one": made("99-other/one") });
  expect((await type("reset", "--predictions", "05")).out).toContain("no predictions to reset");
  expect((await type("reset", "--predictions", "nowhere")).exitCode).toBe(2);
  expect((await type("reset", "--predictions")).out).toContain("1 prediction is reset");
  writeFileSync(path, JSON.stringify({ [ours]: made(ours), "q-gfs/replica": made("q-gfs/replica") }));
  await type("reset", "--predictions", "q-gfs");
  expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({ [ours]: made(ours) });
});
