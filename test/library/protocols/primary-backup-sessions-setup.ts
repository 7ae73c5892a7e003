/** What primary-backup-sessions.test.ts and primary-backup-sessions.gate.test.ts both use. */
import type { PrimaryBackupOperation } from "distlab";

export const write = (value: string, at = "A"): PrimaryBackupOperation => ({ kind: "write", value, at });
export const read = (at: string): PrimaryBackupOperation => ({ kind: "read", at });
export const writeThenReadAtB = { U: [write("u"), read("B")] };
