/** The edits that q-retries-in-every-layer invites, and the faults that its advice must survive or exclude. */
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
  // A long healthy time before the stall.
  {
    invited: "repaired",
    cell: "compared",
    replace: [["Math.min(100, state.credit + 1)", "state.credit + 1"]],
    run: "after-quiet",
    shows: /minutes, 0 of the next 300/,
  },
  // The database's clock is a second ahead.
  {
    invited: "repaired",
    cell: "database",
    replace: [["< now + 10)", "< now + 1010)"]],
    run: "compared",
    shows: /deadlines +0 /,
  },
];
