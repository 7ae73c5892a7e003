/**
 * The ways to grade a class, changed to bundle each judge once in a test process, since that takes longer than the rest
 * of a small batch. Import this first, and only where no test changes the checks.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { vi } from "vitest";
import * as batch from "../../../app/classroom/batch";
import * as bundleJudge from "../../../app/classroom/bundle-judge";
import type { Judge } from "../../../app/classroom/bundle-judge";
import * as fakes from "../../programs/cli/fakes";

// `export … from` would load these before `vi.mock` has run.
export const { gradeBatch } = batch;
export const { makeJudge } = bundleJudge;
export const { commandLine } = fakes;

interface Bundled {
  readonly judges: readonly Judge[];
  readonly program: Buffer;
}

vi.mock(import("../../../app/classroom/bundle-judge"), async (original) => {
  const bundler = await original();
  // This module is loaded anew for each file.
  const bundles: Map<string, Bundled> = Reflect.get(globalThis, "sharedJudges") ?? new Map();
  Reflect.set(globalThis, "sharedJudges", bundles);

  async function makeJudges(root: string, checks: readonly string[], scratch: string): Promise<readonly Judge[]> {
    const key = [root, ...checks].join("\n");
    if (!bundles.has(key)) {
      const judges = await bundler.makeJudges(root, checks, scratch);
      bundles.set(key, { judges, program: readFileSync(judges[0]!.entry) });
    }
    const { judges, program } = bundles.get(key)!;
    const entry = join(scratch, basename(judges[0]!.entry));
    writeFileSync(entry, program);
    return judges.map((judge) => ({ ...judge, entry }));
  }

  return {
    makeJudges,
    makeJudge: async (root: string, checks: string, scratch: string) => (await makeJudges(root, [checks], scratch))[0]!,
  };
});
