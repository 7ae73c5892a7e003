/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(50,", "slider(10,"]], shows: /\b0 of 2,000 traces/ },
];
