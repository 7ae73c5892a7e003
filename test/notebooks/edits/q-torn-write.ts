/** The edits that the short answer q-torn-write invites. */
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
];
