/** Reads the URL at which the course is published: `homepage` in its package.json. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @param root the course's folder
 * @returns the URL with a trailing slash; null if it is missing or not an HTTP(S) URL
 */
export function homepageOf(root: string): string | null {
  try {
    const { homepage } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
      readonly homepage?: unknown;
    };
    const { origin, pathname, protocol } = new URL(String(homepage));
    return /^https?:$/.test(protocol) ? origin + pathname.replace(/\/?$/, "/") : null;
  } catch {
    return null;
  }
}
