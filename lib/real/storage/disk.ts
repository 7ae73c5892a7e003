/** The file system interface of save files, so that tests can tear writes, fill disks and damage bytes. */
import { open, readFile, rm } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import { dirname } from "node:path";
import { renameWithPatience } from "./rename";

/** A file that is open for appending. */
export interface OpenFile {
  /**
   * Writes bytes at the offset `place`, which is the end. Rejects, with part of them written, where the disk is full.
   */
  write(bytes: Uint8Array, place: number): Promise<void>;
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
  /** Opens or creates a file; `empty` truncates it. */
  open(path: string, empty: boolean): Promise<OpenFile>;
  /** Renames `by` to `path`, atomically and durably. */
  replace(path: string, by: string): Promise<void>;
  remove(path: string): Promise<void>;
}

class RealFile implements OpenFile {
  constructor(private readonly handle: FileHandle) {}

  async write(bytes: Uint8Array, place: number): Promise<void> {
    for (let done = 0; done < bytes.length;) {
      const { bytesWritten } = await this.handle.write(bytes, done, bytes.length - done, place + done);
      done += bytesWritten;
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
  async open(path, empty) {
    const handle = await openOrMake(path, empty);
    await syncFolder(path);
    return new RealFile(handle);
  },
  async replace(path, by) {
    await renameWithPatience(by, path);
    await syncFolder(path);
  },
  remove: (path) => rm(path, { force: true }),
};

async function openOrMake(path: string, empty: boolean): Promise<FileHandle> {
  if (empty) return open(path, "w+");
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
