/** Writes zip archives: feedback for a platform, a grader for Gradescope. */
import { zipSync } from "fflate";
import type { Zippable } from "fflate";

export interface ZipInputFile {
  /** The path, separated by `/`. */
  readonly name: string;
  readonly bytes: Uint8Array | string;
  readonly isExecutable?: boolean;
}

/** The zip format's code for Unix. File modes are honoured only in archives with this code. */
const unixOsCode = 3;

/** Builds a reproducible archive: all timestamps are fixed. */
export function zipOf(files: readonly ZipInputFile[]): Buffer {
  const entries = files.map(({ name, bytes, isExecutable = false }) => {
    const attrs = (isExecutable ? 0o100755 : 0o100644) << 16;
    return [name, [Buffer.from(bytes as Uint8Array), { attrs }]];
  });
  // The earliest timestamp that zip can store. It is written as a local time.
  const mtime = new Date(1980, 0, 1);
  // Level 9 takes three times as long, half a minute with Node in the archive, and saves a few bytes in a thousand.
  return Buffer.from(zipSync(Object.fromEntries(entries) as Zippable, { level: 6, mtime, os: unixOsCode }));
}
