/** Temporary folders for the tests of the cell cache, which last as long as the test file that imports this. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";

export const root = join(import.meta.dirname, "../../..");
export const scratch = mkdtempSync(join(tmpdir(), "distlab-cache-"));
afterAll(() => rmSync(scratch, { recursive: true }));
export const newFolder = (): string => mkdtempSync(join(scratch, "folder-"));
export const entries = (folder: string): string[] => readdirSync(folder).map((name) => join(folder, name));
