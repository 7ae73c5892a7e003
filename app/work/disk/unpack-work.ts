// Unpacks a work file into a temporary folder, laid out like another copy of the course.
import { mkdir, mkdtemp, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { DiskStore } from "./disk-store";
import { moveKeptAnswers } from "../kept-answers";
import { readWork } from "../work-file";

/** @throws Error if the file is not a work file, or is damaged */
export async function unpackWork(path: string, use: (folder: string) => Promise<void>): Promise<void> {
  const { files } = readWork(await readFile(path, "utf8"));
  const folder = await mkdtemp(join(tmpdir(), "distlab-work-"));
  try {
    for (const [name, { text, at }] of Object.entries(files)) {
      // A browser's merge bases have another format. Chapters go to notebooks/, where the import infers their base.
      const place = join(folder, ...name.replace(/^\.distlab\/notebooks\//, "notebooks/").split("/"));
      await mkdir(dirname(place), { recursive: true });
      await writeFile(place, text);
      await utimes(place, new Date(at), new Date(at));
    }
    await mkdir(join(folder, "exercises"), { recursive: true });
    await moveKeptAnswers(new DiskStore({ course: folder, learner: folder }));
    await use(folder);
  } finally {
    await rm(folder, { recursive: true, maxRetries: 5 });
  }
}
