/** The edits that the short answer q-how-much-log-to-keep invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(150,", "slider(60,"]], shows: /writes: 0\. Snapshots: 1\b/ },
  { invited: "why", cell: "picture", replace: [["slider(150,", "slider(30,"]], shows: /Snapshots: 5\b/ },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["log.end - limit", "log.end - 60"],
      ["if (replica.position < log.start) replica.copyHours = 4;", ""],
    ],
    run: "picture",
    shows: /skipped 90 GB/,
  },
];
