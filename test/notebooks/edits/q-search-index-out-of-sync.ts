/** The edits that q-search-index-out-of-sync invites, and the faults that its advice must survive or exclude. */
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
  // The index has a change that the database lost in a failover.
  {
    invited: "repaired",
    cell: "rebuilt",
    replace: [
      [
        "  for (let price = 1;",
        '  yield* index.putIfNewer({ key: "product 1", price: 999, offset: 1 });\n  for (let price = 1;',
      ],
    ],
    shows: /4 of 5 prices/,
  },
];
