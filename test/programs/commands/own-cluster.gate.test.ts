/** `distlab cluster` with a store of one's own, as docs/real-processes.md shows it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { cluster, root, solution } from "./own-cluster";

test("the script of the manual: a store keeps what was typed when its leader is killed", async () => {
  const script = /```text\n(.*?)```/s.exec(readFileSync(join(root, "docs/real-processes.md"), "utf8"))![1]!;
  const { status, out, error } = await cluster(solution("store.ts"), script.split("\n"));
  expect(error).toMatch(/leader is [ABC]/);
  expect(out).toMatch(/^ok\nok\n"red-ish"\n.*\n4 operations acknowledged, 0 without an answer\nlinearizable/);
  expect(status).toBe(0);
});
