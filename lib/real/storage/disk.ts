/**
 * The file system interface of a node's durable storage. Tests replace it to tear writes, fill disks and damage bytes.
 */
import { open, readFile, rm } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import { dirname } from "node:path";
import { renameWithRetries } from "./rename";

/** A file that is open for appending. */
export interface OpenFile {
  /** Writes bytes at `offset`, the end of the file. If the disk is full, it rejects after a partial write. */
  write(bytes: Uint8Array, offset: number): Promise<void>;
  /** Resolves once everything written is on the disk itself. */
  sync(): Promise<void>;
  /** Shortens the file to `length` bytes. */
  truncate(length: number): Promise<void>;
  close(): Promise<void>;
}

/** The file system operations that a save file needs. */
export interface Disk {
  /** The whole file, or undefined where there is none. */
  read(path: string): Promise<Uint8Array | undefined>;
  /** Opens or creates a file; `shouldTruncate` truncates it. */
  open(path: string, shouldTruncate: boolean): Promise<OpenFile>;
  /** Renames `sourcePath` to `path`, atomically and durably. */
  replace(path: string, sourcePath: string): Promise<void>;
  remove(path: string): Promise<void>;
}

class RealFile implements OpenFile {
  constructor(private readonly handle: FileHandle) {}

  async write(bytes: Uint8Array, offset: number): Promise<void> {
    for (let writtenCount = 0; writtenCount < bytes.length;) {
      const { bytesWritten } = await this.handle.write(
        bytes,
        writtenCount,
        bytes.length - writtenCount,
        offset + writtenCount,
      );
      writtenCount += bytesWritten;
    }
  }

  /** fdatasync is enough: the modification time does not matter. */
  async sync(): Promise<void> {
    await this.handle.datasync();
  }

  async truncate(length: number): Promise<void> {
    await this.handle.truncate(length);
  }

  async close(): Promise<void> {
    await this.handle.close();
  }
}

/** The file system of this machine. */
export const realDisk: Disk = {
  async read(path) {
    try {
      return await readFile(path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  },
  async open(path, shouldTruncate) {
    const handle = await openOrCreate(path, shouldTruncate);
    await syncFolder(path);
    return new RealFile(handle);
  },
  async replace(path, sourcePath) {
    await renameWithRetries(sourcePath, path);
    await syncFolder(path);
  },
  remove: (path) => rm(path, { force: true }),
};

async function openOrCreate(path: string, shouldTruncate: boolean): Promise<FileHandle> {
  if (shouldTruncate) return open(path, "w+");
  try {
    return await open(path, "r+");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    return open(path, "wx+");
  }
}

/** A new file name is durable only after an fsync of its folder. */
async function syncFolder(path: string): Promise<void> {
  // Windows cannot open folders, and does not need this.
  if (process.platform === "win32") return;
  const folder = await open(dirname(path), "r");
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}
