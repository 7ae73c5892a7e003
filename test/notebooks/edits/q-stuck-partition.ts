/** The edits that the short answer q-stuck-partition invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(60,", "slider(1,"]], shows: /Dead letters: 151\./ },
  { invited: "why", cell: "picture", replace: [["slider(60,", "slider(10,"]], shows: /Dead letters: 1\./ },
  {
    invited: "repaired",
    cell: "repair",
    replace: [['if (result === "database down") return;', ""]],
    shows: /Lost: 150/,
  },
];
