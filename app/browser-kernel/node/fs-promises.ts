/** `node:fs/promises` in a tab, over the in-memory files of fs.ts. */
import * as fs from "./fs";

/** Wraps a synchronous function in an async one. */
const promised =
  <Given extends readonly unknown[], Result>(work: (...given: Given) => Result) =>
  async (...given: Given): Promise<Result> =>
    work(...given);

/** Ignores a missing path, because a database's folder is not stored in this file system. */
export const rm = async (path: unknown, options: Parameters<typeof fs.rmSync>[1] = {}): Promise<void> =>
  fs.rmSync(path, { ...options, force: true });
export const readFile = promised(fs.readFileSync);
export const writeFile = promised(fs.writeFileSync);
export const appendFile = promised(fs.appendFileSync);
export const mkdir = promised(fs.mkdirSync);
export const mkdtemp = promised(fs.mkdtempSync);
export const readdir = promised(fs.readdirSync);
export const rename = promised(fs.renameSync);
export const stat = promised(fs.statSync);
export const unlink = promised(fs.unlinkSync);
