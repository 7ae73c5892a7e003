/** A `Store` in a folder on disk. Symbolic links are followed, not replaced. */
import { existsSync } from "node:fs";
import { realpath, stat, unlink, utimes } from "node:fs/promises";
import { dirname, join } from "node:path";
import { digest, exclusively, filesBelow, makeFolder, readIfPresent } from "./files";
import { withLineEndsOf, writeAtomically } from "./files";
import type { Places } from "../../course/places";
import type { Store, StoredFile } from "../store";

export class DiskStore implements Store {
  constructor(protected readonly places: Places) {}

  /** Resolves a file's real path. Reading a missing answer falls back to the course's exercises/. */
  protected async place(path: string, access: "read" | "write"): Promise<string> {
    const { course, learner } = this.places;
    const [own, theirs] = [learner, course].map((folder) => join(folder, ...path.split("/"))) as [string, string];
    const isTheirs = access === "read" && path.startsWith("exercises/") && !existsSync(own) && existsSync(theirs);
    return realpath(isTheirs ? theirs : own).catch(() => own);
  }

  async read(path: string): Promise<StoredFile | null> {
    const place = await this.place(path, "read");
    const bytes = await readIfPresent(place);
    if (bytes === null) return null;
    return { text: bytes.toString("utf8"), at: (await stat(place)).mtime.toISOString(), version: digest(bytes) };
  }

  /** Writes atomically, preserving a file's Windows line endings. */
  async write(path: string, text: string, at?: string, verify?: () => Promise<void>): Promise<void> {
    const place = await this.place(path, "write");
    await makeFolder(dirname(place));
    await writeAtomically(place, withLineEndsOf(await readIfPresent(place), Buffer.from(text)), verify);
    // Preserve the modification time, which later decides which of two versions is newer.
    if (at !== undefined) await utimes(place, new Date(at), new Date(at));
  }

  async copy(from: string, to: string): Promise<void> {
    const [bytes, place] = [await readIfPresent(await this.place(from, "read")), await this.place(to, "write")];
    if (bytes === null) return;
    await makeFolder(dirname(place));
    await writeAtomically(place, bytes);
  }

  async remove(path: string): Promise<void> {
    await unlink(await this.place(path, "write")).catch(() => {});
  }

  list(folder: string): Promise<readonly string[]> {
    return filesBelow(this.places.learner, folder);
  }

  inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
    return exclusively(this.places.learner, change);
  }

  versionOf(text: string): string {
    return digest(text);
  }
}
