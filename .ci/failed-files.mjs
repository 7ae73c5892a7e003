// `node failed-files.mjs REPORT` prints the test files that failed in a report of vitest, one in each line. It prints
// nothing if a failure belongs to no test file, since running those files again would then prove too little.
import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";

const path = process.argv[2];
const { testResults = [], unhandled = [] } = existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : {};
const names = [...testResults.filter(({ status }) => status === "failed"), ...unhandled].map(({ name }) => name);
if (names.every((name) => name?.endsWith(".test.ts")))
  for (const name of new Set(names)) console.log(relative(".", name));
