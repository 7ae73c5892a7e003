/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(15,", "slider(0,"]], shows: /verdict: linearizable/ },
];
