/** The edits that q-disk-full-after-delete invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(3,"]], shows: /Rows at the end: 1000/ },
  // A row is deleted on the day on which it was written.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["day: 0, value", "day: 2, value"],
      ["Peak: ${peak} kB.", "Written on day 2."],
    ],
    shows: /Written on day 2\. Rows at the end: 200\b/,
  },
  // The writer's clock is ahead of the deleter's.
  {
    invited: "why",
    cell: "picture",
    replace: [["day: 0, value", "day: 3, value"]],
    shows: /Rows at the end: 1000/,
  },
];
