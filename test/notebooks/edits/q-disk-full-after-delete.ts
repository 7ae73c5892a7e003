/** The edits that the short answer q-disk-full-after-delete invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(3,"]], shows: /Rows at the end: 1000/ },
];
