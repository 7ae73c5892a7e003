/** When a folder counts as empty, for every command that writes one. */
import { existsSync, readdirSync } from "node:fs";

/** Hidden files of git and file managers. A folder with only these looks empty, and counts as empty. */
const unseenFiles = new Set([".git", ".DS_Store", ".localized", ".directory", "Thumbs.db", "desktop.ini"]);

/** The names that keep a folder from being empty. A missing folder has none. */
export const contentsOfFolder = (folder: string): readonly string[] =>
  existsSync(folder) ? readdirSync(folder).filter((name) => !unseenFiles.has(name)) : [];
