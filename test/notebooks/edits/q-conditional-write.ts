/** The edits that the short answer q-conditional-write invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(30,"]], shows: /Tags in the end: red, sale/ },
];
