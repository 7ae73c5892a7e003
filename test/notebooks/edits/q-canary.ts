/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(1,", "slider(10,"]], shows: /19\d after 30/ },
];
