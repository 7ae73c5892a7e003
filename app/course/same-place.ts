/** Whether two paths resolve to the same file or folder. */
import { existsSync, realpathSync } from "node:fs";

/** The native realpath also normalises case: on Windows `c:\course` may be `C:\Course`. */
const placeOf = (path: string): string => (existsSync(path) ? realpathSync.native(path) : path);

export const isSamePlace = (one: string, other: string): boolean => placeOf(one) === placeOf(other);
