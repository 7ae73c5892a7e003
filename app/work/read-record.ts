/** `readRecord` reads a JSON record in `.distlab/`, migrates and validates it, and says what is wrong with it. */
import { objectWith, type Damage, type Kind } from "../course/records/fields";
import { parseJsonFields, type JsonFields } from "./json-fields";
import type { Migration } from "./migrations/migration";
import type { Store } from "./store";

export interface RecordFile<Value> {
  readonly path: string;
  /** It must accept an empty object, which is what a missing file is read as. */
  readonly kind: Kind<Value>;
  readonly migrate?: Migration;
  /** Whether each write on a disk also keeps a copy, to fall back on. */
  readonly hasLastGoodCopy?: true;
  /** Tells the learner what follows if the file cannot be read. */
  readonly ifUnreadable: string;
}

/** A record whose fields are not described. */
export const plainFile = (path: string, ifUnreadable = "The course goes on without it."): RecordFile<JsonFields> => ({
  path,
  kind: objectWith({}),
  ifUnreadable,
});

export const replacedBy = (event: string): string => `${event} replaces the file, and keeps a backup beside it.`;

/** A backup is named like "progress.json.unreadable-1767225600000", with the time in milliseconds. */
const backupMark = ".unreadable-";

const lastGoodPathOf = (path: string): string => path.replace(".distlab/", ".distlab/last-good-");

/** Keeps the text that was just written to a record, for `readRecord` to fall back on. */
export async function keepLastGoodCopy(store: Store, file: RecordFile<unknown>, text: string): Promise<void> {
  if (store.isOnDisk !== true || !file.hasLastGoodCopy) return;
  // The record itself is saved, so a disk that has no room for the copy is no failure.
  await store.write(lastGoodPathOf(file.path), text).catch(() => undefined);
}

export interface ParsedRecord<Value> {
  /** The migrated fields, with any damaged ones. */
  readonly fields: JsonFields;
  readonly value: Value;
  readonly damages: readonly Damage[];
}

export function parseRecord<Value>({ kind, migrate }: RecordFile<Value>, stored: JsonFields): ParsedRecord<Value> {
  const damages: Damage[] = [];
  const report = (damage: Damage): void => void damages.push(damage);
  const fields = migrate?.(stored, report) ?? stored;
  return { fields, value: kind.read(fields, report)!, damages };
}

/** For example: "chapters > 05-two-generals > cell is 3; it must be an id". */
export const describeDamage = ({ path, value, expected }: Damage): string =>
  `${path.join(" > ")} is ${JSON.stringify(value)?.replace(/(?<=^.{40}).+/, "…") ?? "missing"}; it must be ${expected}`;

function faultOf(text: string): string {
  const conflictLine = text.split("\n").findIndex((line) => /^<{7}(?:\s|$)/.test(line)) + 1;
  if (conflictLine > 0) return `it has a merge conflict in line ${conflictLine}`;
  return text.trim() === "" ? "it is empty" : "it is not a valid JSON object";
}

/**
 * Writes nothing. A record that cannot be read is reported to `warn`, and its last good copy is read instead. If there
 * is none, or no record, `value` has only defaults.
 */
export async function readRecord<Value>(
  store: Store,
  file: RecordFile<Value>,
  warn = store.warn,
): Promise<ParsedRecord<Value> & { readonly state: "read" | "missing" | "unreadable" }> {
  const { path, ifUnreadable } = file;
  const text = (await store.read(path))?.text;
  if (text === undefined) return { ...parseRecord(file, {}), state: "missing" };
  let stored = parseJsonFields(text);
  if (stored === null) {
    stored = parseJsonFields((await store.read(lastGoodPathOf(path)))?.text);
    const consequence = stored === null ? ifUnreadable : `Its last good copy is used. ${replacedBy("The next change")}`;
    warn?.(`${path} cannot be read: ${faultOf(text)}. ${consequence}`);
  }
  const parsed = parseRecord(file, stored ?? {});
  const [first, ...others] = parsed.damages;
  if (first !== undefined) {
    const ignored = others.length === 0 ? "It" : `This value and ${others.length} more`;
    warn?.(`${path} cannot be read completely: ${describeDamage(first)}. ${ignored} will not count.`);
  }
  return { ...parsed, state: stored === null ? "unreadable" : "read" };
}

/** Backs up a record that cannot be read, wholly or in part, and is about to be replaced. */
export async function backUpRecord(store: Store, path: string): Promise<void> {
  const backupPath = path + backupMark + Date.now();
  await store.copy(path, backupPath);
  store.warn?.(`A backup of the unreadable record is in ${backupPath}`);
}

/** For the page: those of `files` that cannot be read, and the records that were replaced for that reason. */
export async function recordWarnings(store: Store, files: readonly RecordFile<unknown>[]): Promise<readonly string[]> {
  const warnings: string[] = [];
  for (const file of files) await readRecord(store, file, (message) => warnings.push(message));
  const backupNames = (await store.namesIn(".distlab")).filter((name) => name.includes(backupMark));
  const replaced = backupNames.map((name) => {
    const [record] = name.split(backupMark);
    return `.distlab/${record} could not be read, and was replaced. A backup is in .distlab/${name}`;
  });
  return [...warnings, ...replaced];
}
