/** `node:fs/promises` in a tab, over the in-memory files of fs.ts. */
import * as fs from "./fs";

/** Wraps a synchronous function in an async one. */
const toAsync =
  <Args extends readonly unknown[], Result>(syncFunction: (...args: Args) => Result) =>
  async (...args: Args): Promise<Result> =>
    syncFunction(...args);

/** Ignores a missing path: cells delete the data folders of PGlite databases, which this file system does not hold. */
export const rm = async (path: unknown, options: Parameters<typeof fs.rmSync>[1] = {}): Promise<void> =>
  fs.rmSync(path, { ...options, force: true });
export const readFile = toAsync(fs.readFileSync);
export const writeFile = toAsync(fs.writeFileSync);
export const appendFile = toAsync(fs.appendFileSync);
export const mkdir = toAsync(fs.mkdirSync);
export const mkdtemp = toAsync(fs.mkdtempSync);
export const readdir = toAsync(fs.readdirSync);
export const rename = toAsync(fs.renameSync);
export const stat = toAsync(fs.statSync);
export const unlink = toAsync(fs.unlinkSync);
