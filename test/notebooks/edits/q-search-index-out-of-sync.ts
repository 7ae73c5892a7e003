/** The edits that the short answer q-search-index-out-of-sync invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(50,", "slider(20,"]], shows: /Database: 12\. Index: 12\./ },
  {
    invited: "why",
    cell: "mechanism",
    replace: [
      ["yield* db.put({ key, price });", ""],
      ["yield* index.put({ key, price });", ""],
    ],
    run: "checked",
    shows: /catches up +✗ out of reach from the start/,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["let offset = 0", "let offset = 1"]],
    run: "rebuilt",
    shows: /4 of 5 prices/,
  },
];
