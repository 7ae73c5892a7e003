/** Whether two paths resolve to the same file or folder. */
import { existsSync, realpathSync } from "node:fs";

/** The native realpath also normalises case: on Windows `c:\course` may be `C:\Course`. */
const canonicalPath = (path: string): string => (existsSync(path) ? realpathSync.native(path) : path);

export const isSamePath = (left: string, right: string): boolean => canonicalPath(left) === canonicalPath(right);
