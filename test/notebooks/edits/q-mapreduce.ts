/** The edits that the short answer q-mapreduce invites, and the removal of each rule that it shows. */
import type { Edit } from "../edits";

const rename = "  yield* files.rename({ from: path, to: output }); // ←\n";
const onlyOnce = /^✓ every ending is right[^]*^once +✓/m;

export const edits: Edit[] = [
  {
    // A scheduler that does not count attempts gives every worker the same task.
    invited: "workload",
    cell: "mechanism",
    replace: [["({ attempts }) => attempts < 1", "({ isDone }) => !isDone"]],
    run: "picture",
    shows: /takes 200 s/,
  },
  { invited: "cheap", cell: "repair", replace: [["< 1", "< 2"]], shows: /takes 100 s, with 4\d attempts/ },
  {
    invited: "backup",
    cell: "repair",
    replace: [[" ?? tasks.find(({ isDone }) => !isDone)", ""]],
    shows: /takes 100 s, with 20 attempts/,
  },
  // Backups before the tasks that have not begun, and backups of tasks that are done.
  { invited: "backup", cell: "repair", replace: [["fresh ?? ", ""]], shows: /takes 200 s/ },
  { invited: "backup", cell: "repair", replace: [["({ isDone }) => !isDone", "() => true"]], shows: /takes 100 s/ },
  { invited: "mixed", cell: "renamed", replace: [[".${attempt}.tmp", ".tmp"]], shows: /cat 2, cat 2.* ✗/ },
  { invited: "mixed", cell: "renamed", replace: [[rename, ""]], shows: /no file +✗/ },
  { invited: "mixed", cell: "renamed", replace: [["  yield* files.create({ path });\n", ""]], shows: /no file +✗/ },
  {
    // A copy in place of the atomic rename.
    invited: "either-wins",
    cell: "renamed",
    replace: [[rename, "  yield* writeInPlace(output, lines);\n"]],
    run: "whole-file",
    shows: /absent or complete +✗/,
  },
  { invited: "two-histories", cell: "random-run", replace: [["mapRecord, 1", "mapRecord, 0"]], shows: onlyOnce },
  {
    invited: "two-histories",
    cell: "random-key",
    replace: [["random()", "record.length % 2"]],
    run: "random-run",
    shows: onlyOnce,
  },
];
