/** The edits that the short answer q-retries-in-every-layer invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(2000,", "slider(500,"]], shows: /Answered: 60 of 60/ },
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(2000,", "slider(750,"]],
    run: "compared",
    shows: /all layers retry +10 +270[^]*no retries +54\b/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["return false;", "return true;"]],
    run: "picture",
    shows: /retry returned true without getting an answer/,
  },
];
