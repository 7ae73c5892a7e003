/** The edits that the short answer q-search-index-out-of-sync invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(50,", "slider(20,"]], shows: /Database: 12\. Index: 12\./ },
];
