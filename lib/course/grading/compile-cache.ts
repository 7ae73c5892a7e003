/** Caches of compiled JavaScript. They spare each command the compiling of TypeScript's compiler and of the library. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import nodeModule from "node:module";
import { dirname, join } from "node:path";
import { cachedDataVersionTag } from "node:v8";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

/**
 * The caches are in the course's folder, because another user could write to Node's default, the temporary folder. An
 * installed package, which lacks the build script, gets none, since nothing may be written into it.
 */
const cacheFolderOf = (root: string): string | undefined =>
  existsSync(join(root, "app/bin/build.mjs")) ? join(root, "node_modules/.cache/distlab") : undefined;

/** Applies to the files that this thread loads from now on. Node does without the cache if its folder is read-only. */
export function enableCompileCache(root: string): void {
  const folder = cacheFolderOf(root);
  if (folder !== undefined) nodeModule.enableCompileCache(folder);
}

/**
 * Loads a large CommonJS file for this thread's later `require`. Node's own cache has only a file's top level, whereas
 * this one also has the functions that have run. The file must not use `import()`.
 * @param specifier a package or a path, as `require` takes it in `root`
 * @param cacheName differs for uses that run different functions of one file
 * @returns the function to call after the typical work, which writes the cache if there was no valid one
 */
export function preload(root: string, specifier: string, cacheName: string): () => void {
  const folder = cacheFolderOf(root);
  if (folder === undefined) return () => undefined;
  const load = nodeModule.createRequire(join(root, "package.json"));
  const filename = load.resolve(specifier);
  if (load.cache[filename]) return () => undefined;
  const source = readFileSync(filename);
  const cache = { path: join(folder, `${cacheName}-${cachedDataVersionTag()}`), sourceChecksum: crc32(source) };
  const cachedData = readCache(cache);
  const script = new Script(nodeModule.wrap(source.toString()), { filename, ...(cachedData && { cachedData }) });
  const loaded = Object.assign(new nodeModule.Module(filename), { filename, loaded: true });
  script.runInThisContext()(loaded.exports, nodeModule.createRequire(filename), loaded, filename, dirname(filename));
  load.cache[filename] = loaded;
  let isSaved = script.cachedDataRejected === false;
  return () => {
    if (!isSaved) writeCache(cache, script);
    isSaved = true;
  };
}

/** A cache ends with a checksum of the source and the code: V8 compares only the source's length, and trusts the code. */
interface Cache {
  readonly path: string;
  readonly sourceChecksum: number;
}

const checksumBytes = 4;

function readCache({ path, sourceChecksum }: Cache): Buffer | undefined {
  try {
    const file = readFileSync(path);
    const code = file.subarray(0, -checksumBytes);
    return crc32(code, sourceChecksum) === file.readUInt32BE(code.length) ? code : undefined;
  } catch {
    return undefined;
  }
}

function writeCache({ path, sourceChecksum }: Cache, script: Script): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    const scratch = mkdtempSync(`${path}-`);
    try {
      const code = script.createCachedData();
      const checksum = Buffer.alloc(checksumBytes);
      checksum.writeUInt32BE(crc32(code, sourceChecksum));
      writeFileSync(join(scratch, "new"), Buffer.concat([code, checksum]));
      renameSync(join(scratch, "new"), path);
    } finally {
      rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
    }
  } catch {
    // The folder may be read-only, or the disk full. The next command then compiles again.
  }
}
