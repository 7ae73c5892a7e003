// `node failed-files.mjs REPORT` prints the test files that failed in a report of vitest, one in each line.
import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";

const path = process.argv[2];
const files = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")).testResults : [];
for (const { name, status } of files)
  if (status === "failed" && name.endsWith(".test.ts")) console.log(relative(".", name));
