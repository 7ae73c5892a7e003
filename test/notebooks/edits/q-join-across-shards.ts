/** The edits that the short answer q-join-across-shards invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(40,", "slider(0,"]], shows: /has 1198 rows/ },
  { invited: "why", cell: "picture", replace: [["[8, 200]", "[64, 200]"]], shows: /has 3376 rows/ },
  {
    invited: "repaired",
    cell: "picture",
    replace: [["[8, 200]", "[8, 5000]"]],
    run: "repair",
    shows: /broadcast +8000 +35,000/,
  },
];
