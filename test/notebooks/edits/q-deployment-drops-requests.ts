/** What this short answer says that its edits will show. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(0,", "slider(2000,"]], shows: /\b0 refused, 0 cut off/ },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["server.sleep(ms);", "server.sleep(2000);"],
      ["server.finishRequests();", ""],
    ],
    run: "picture",
    shows: /\b0 refused, [1-9]\d* cut off/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["server.stopListening();", ""],
      ["server.exit();", ""],
    ],
    run: "picture",
    shows: /never exits/,
  },
];
