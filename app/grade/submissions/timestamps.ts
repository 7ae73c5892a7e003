/** nbgrader records the hand-in time in a `timestamp.txt` beside each assignment's files. */
import { limits } from "./listing";
import type { HandedFile } from "./listing";

const timestampPath = /^((?:[^/]+\/)?)timestamp\.txt$/;

/** Dates each file by its assignment's timestamp, and leaves the timestamps out. */
export async function withTimestamps(
  files: readonly HandedFile[],
  remark: (text: string) => void,
): Promise<readonly HandedFile[]> {
  const times = new Map<string, number>();
  for (const { path, open } of files.slice(0, limits.entries)) {
    const folder = timestampPath.exec(path)?.[1];
    if (folder === undefined) continue;
    const text = await open(limits.fileBytes).then(
      ({ bytes }) => bytes.toString("utf8", 0, 100).trim(),
      () => "",
    );
    const time = /^\d{4}-\d\d-\d\d[ T]\d/.test(text) ? Date.parse(text) : Number.NaN;
    if (Number.isNaN(time)) remark(`${path} was not used: it has no time of the form 2026-03-01 18:00:00 UTC`);
    else times.set(folder, time);
  }
  return files
    .filter(({ path }) => !timestampPath.test(path))
    .map(({ path, open }): HandedFile => {
      const modified = times.get("") ?? times.get(`${path.split("/")[0]}/`);
      return { path, open: modified === undefined ? open : async (most) => ({ ...(await open(most)), modified }) };
    });
}
