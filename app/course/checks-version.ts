/** `checksVersionOf` identifies an exercise's checks, so that a verdict of older ones can be marked as out of date. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fingerprintOf } from "../notebook/fingerprint";
import { checksPaths } from "./references";

/** It covers the checks and what they import, apart from the library. It is the same on every system and on a site. */
export function checksVersionOf(root: string, id: string): string {
  const texts = checksPaths(root, id).map((path) => readFileSync(join(root, path), "utf8"));
  return fingerprintOf(texts.join("").replaceAll("\r\n", "\n"));
}
