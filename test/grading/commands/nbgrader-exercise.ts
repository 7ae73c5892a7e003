/** One exercise for an nbgrader assignment. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export const root = join(import.meta.dirname, "../../..");
export const id = "05-two-generals/idempotent-receiver";
const checks = [{ points: 11 }] as never;
export const exercise = { id, title: "The replica", exports: ["receive"], checks };
export const read = (path: string): string => readFileSync(join(root, path), "utf8");
