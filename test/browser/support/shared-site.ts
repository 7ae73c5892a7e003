/** Sites that are written once for all test files that open them. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, renameSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { inject } from "vitest";

const command = join(import.meta.dirname, "../../../app/bin/distlab.mjs");

/**
 * A folder that is written once in a run of the tests: by the first who needs it, while others wait.
 * @returns its path
 */
export async function writtenOnce(name: string, write: (folder: string) => Promise<unknown>): Promise<string> {
  const [begun, unfinished, folder] = ["begun", "unfinished", "done"].map((state) =>
    join(inject("sharedFolder"), `${name}-${state}`),
  ) as [string, string, string];
  if (existsSync(folder)) return folder;
  if (!isFirst(begun)) {
    // Another test file writes it. If it fails, this one tries, and tells why.
    await sleep(100);
    return writtenOnce(name, write);
  }
  await write(unfinished).catch((error: unknown) => {
    rmdirSync(begun);
    throw error;
  });
  renameSync(unfinished, folder);
  return folder;
}

/**
 * A site with these chapters. Nobody may write into it.
 * @returns its folder
 */
export const siteWith = (...chapters: string[]): Promise<string> =>
  writtenOnce(["site", ...chapters].join("-"), (folder) =>
    promisify(execFile)(process.execPath, [command, "site", "--out", folder, ...chapters]),
  );

/** The one that most tests open. */
export const sharedSite = (): Promise<string> => siteWith("05", "06");

/** Whether nobody else has begun: only one can make a folder. */
function isFirst(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch {
    return false;
  }
}
