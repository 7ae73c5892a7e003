/** What a migration of a stored record is. Each kind of record has one list of them in this folder, the oldest first. */
import { reportUnder, type Report } from "../../course/records/fields";
import { isJsonFields, type JsonFields } from "../json-fields";

/**
 * Brings an old form to the next one, in memory, each time that a record is read. It gets fields that are not validated
 * yet, and must leave newer forms as they are: a record has no version, since an open tab of an earlier release may
 * write to it at any time.
 */
export type Migration = (stored: JsonFields, report: Report) => JsonFields;

export const inOrder =
  (migrations: readonly Migration[]): Migration =>
  (stored, report) =>
    migrations.reduce((fields, migration) => migration(fields, report), stored);

/** Applies `migration` to each entry of a table. */
export const forEachEntry =
  (migration: Migration): Migration =>
  (table, report) =>
    Object.fromEntries(
      Object.entries(table).map(([key, entry]) => [
        key,
        isJsonFields(entry) ? migration(entry, reportUnder(key, report)) : entry,
      ]),
    );
