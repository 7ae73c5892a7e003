/** Migrates a browser's legacy record of answer backups to one file per backup, as on disk. */
import type { AnswerBackup } from "../course/api-types";
import { parseJsonFields, isJsonFields } from "./json-fields";
import { backUpText } from "./backups";
import type { Store } from "./store";

const legacyPath = ".distlab/kept-answers.json";

const isBackup = (value: unknown): value is AnswerBackup =>
  isJsonFields(value) && typeof value["content"] === "string" && !Number.isNaN(Date.parse(String(value["at"])));

/** Converts the legacy record, if any. Invalid entries are skipped, and an unparsable record is left as it is. */
export async function migrateLegacyBackups(store: Store): Promise<void> {
  const record = parseJsonFields((await store.read(legacyPath))?.text);
  if (record === null) return;
  for (const [id, texts] of Object.entries(record)) {
    if (!/^[\w-]+\/[\w-]+$/.test(id) || !Array.isArray(texts)) continue;
    for (const { at, content } of texts.filter(isBackup)) {
      await backUpText(store, `exercises/${id}.ts`, content, new Date(at).toISOString());
    }
  }
  await store.remove(legacyPath);
}
