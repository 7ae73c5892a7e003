/** The edits that q-torn-write invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(5,"]], shows: /"ann=6"/ },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["disk.fsync();", ""]],
    run: "every-tear",
    shows: /checksums .*✗ lost/,
  },
  // A second crash, after a commit behind the torn record.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["file.log = intact;", ""]],
    run: "every-tear",
    shows: /checksums +378 +0 +✗ lost/,
  },
  // A record that lacks only its newline is kept, and the next one joins it.
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      [".slice(0, -1)", ""],
      ["file.log = intact;", "file.log = file.log.slice(0, intact.length);"],
    ],
    run: "every-tear",
    shows: /checksums +378 +0 +✗ lost/,
  },
];
