/** The edits that the short answer q-move-a-shard invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(0,"]], shows: /Lost: 40 writes/ },
  {
    invited: "repaired",
    cell: "mechanism",
    replace: [["> 100", "> 1000"]],
    run: "repair",
    shows: /Lost: 0 writes\. Blocked: 1\d00 ms/,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["from.refuses = true;", "from.refuses = true; map.owner = to;"]],
    shows: /map changes: 40 rows/,
  },
];
