/** The first sites kept all backups of answers in one record. `backupsIn` gives them as one file each, as on disk. */
import { backupPathOf } from "../backups";
import * as is from "../../course/records/fields";
import { parseJsonFields } from "../json-fields";
import type { TextFile } from "../text-store";

export const keptAnswersPath = ".distlab/kept-answers.json";

const keptAnswers = is.tableOf(is.listOf(is.record({ at: is.required(is.time), content: is.required(is.text) })));

/** The backup files by their paths. Invalid entries are skipped. @param record the text at `keptAnswersPath`, if any */
export function backupsIn(record: string | undefined): ReadonlyMap<string, TextFile> {
  const files = new Map<string, TextFile>();
  for (const [id, backups] of Object.entries(keptAnswers.read(parseJsonFields(record), () => {}) ?? {})) {
    if (!/^[\w-]+\/[\w-]+$/.test(id)) continue;
    for (const { at, content } of backups) {
      const pathAt = (time: number): string => backupPathOf(`exercises/${id}.ts`, new Date(time).toISOString());
      let time = Date.parse(at);
      while (files.has(pathAt(time))) time += 1;
      files.set(pathAt(time), { text: content, at: new Date(at).toISOString() });
    }
  }
  return files;
}
