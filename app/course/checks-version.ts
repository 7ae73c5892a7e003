/** `checksVersionOf` identifies an exercise's checks, so that a verdict of older ones can be marked as out of date. */
import { readFileSync } from "node:fs";
import { fingerprintOf } from "../notebook/fingerprint";

/** It covers only the file at `checksPath`, and not what that imports. It is the same on every system and on a site. */
export const checksVersionOf = (checksPath: string): string =>
  fingerprintOf(readFileSync(checksPath, "utf8").replaceAll("\r\n", "\n"));
