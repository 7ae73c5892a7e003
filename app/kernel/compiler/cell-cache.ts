/**
 * Compiled cells on disk, shared by all kernels and all copies of the course that a user has. Every failure to read or
 * write is a cache miss. See docs/decisions/cell-cache.md.
 */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import type { PreparedCell } from "./compiled-cell";

const entryNamePattern = /^[0-9a-f]{64}\.cell$/;

/** Hashes several texts together. Their lengths are included, so ["ab", "c"] and ["a", "bc"] differ. */
export function hashOf(parts: readonly (string | Buffer)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:`).update(part);
  return hash.digest("hex");
}

/** The folder that `DISTLAB_CACHE` names, or else one in the user's cache folder. Undefined for `DISTLAB_CACHE=off`. */
export function cacheFolder(environment: NodeJS.ProcessEnv = process.env): string | undefined {
  const configuredFolder = environment["DISTLAB_CACHE"];
  if (configuredFolder) return configuredFolder === "off" ? undefined : resolve(configuredFolder, "cells");
  const cacheRoot = environment[process.platform === "win32" ? "LOCALAPPDATA" : "XDG_CACHE_HOME"];
  const defaultCacheRoot = process.platform === "darwin" ? "Library/Caches" : ".cache";
  // In a container, a user may have no home folder.
  return tryOrUndefined(() => resolve(cacheRoot || join(homedir(), defaultCacheRoot), "distlab/cells"));
}

/** The result of a file operation, or undefined if it fails. */
export function tryOrUndefined<Result>(operation: () => Result): Result | undefined {
  try {
    return operation();
  } catch {
    return undefined;
  }
}

/** Whether only this user can write to the folder, whose entries are code that will run. Always true on Windows. */
function isPrivate(folder: string): boolean {
  const { uid, mode } = statSync(folder);
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & 0o022) === 0);
}

export interface Compilation {
  readonly cell: PreparedCell;
  /** False if the result depends on more than the cache key: code, earlier declarations, compiler and library. */
  readonly isCacheable: boolean;
}

export class CellCache {
  /** The cache's folder; undefined while the cache is off. */
  #folder: string | undefined;
  /** Whether old entries have been evicted, which happens once, before the first write. */
  #isPruned = false;

  /**
   * @param folder undefined turns the cache off
   * @param fingerprint a hash of the compiler and of all types that cells see
   */
  constructor(
    folder: string | undefined,
    private readonly fingerprint: string,
    private readonly maxBytes = 200e6,
  ) {
    this.#folder = folder;
  }

  /** The cached cell, or else the result of `compile`. @param declarations what the earlier cells have declared */
  prepare(code: string, declarations: string, compile: () => Compilation): PreparedCell {
    // A cell marked `@module` is remembered by the compiler and can affect every later cell, so caching stops here.
    if (code.includes("@module")) this.#folder = undefined;
    const folder = this.#folder;
    if (folder === undefined) return compile().cell;
    const name = `${hashOf([this.fingerprint, declarations, code])}.cell`;
    const cached = tryOrUndefined(() => readEntry(folder, name));
    if (cached !== undefined) return cached;
    const { cell, isCacheable } = compile();
    if (isCacheable) tryOrUndefined(() => this.#write(folder, name, JSON.stringify(cell)));
    return cell;
  }

  #write(folder: string, name: string, json: string): void {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    if (!isPrivate(folder)) return;
    if (!this.#isPruned) tryOrUndefined(() => prune(folder, this.maxBytes));
    this.#isPruned = true;
    writeFileSync(join(folder, name), `${hashOf([name, json])}\n${json}`, { mode: 0o600 });
  }
}

/** An entry's first line is a checksum, so one that is damaged, misnamed or still being written is not used. */
function readEntry(folder: string, name: string): PreparedCell | undefined {
  if (!isPrivate(folder)) return undefined;
  const path = join(folder, name);
  const [checksum, json = ""] = readFileSync(path, "utf8").split("\n");
  if (checksum !== hashOf([name, json])) return undefined;
  tryOrUndefined(() => utimesSync(path, new Date(), new Date()));
  return JSON.parse(json) as PreparedCell;
}

/** Removes the least recently used entries until the others fit. */
function prune(folder: string, maxBytes: number): void {
  const entries = readdirSync(folder).flatMap((name) => {
    const stat = entryNamePattern.test(name) ? statSync(join(folder, name), { throwIfNoEntry: false }) : undefined;
    return stat === undefined ? [] : [{ name, size: stat.size, usedMs: stat.mtimeMs }];
  });
  let bytes = 0;
  for (const { name, size } of entries.toSorted((a, b) => b.usedMs - a.usedMs)) {
    // A small file still takes a block of the disk.
    bytes += Math.max(size, 4096);
    if (bytes > maxBytes) rmSync(join(folder, name), { force: true });
  }
}
