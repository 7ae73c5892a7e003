/** The edits that q-canary invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(1,", "slider(10,"]], shows: /19\d after 30/ },
  // A canary that reports nothing.
  {
    invited: "why",
    cell: "model",
    replace: [["canary += errors(errorRate);", ""]],
    run: "picture",
    shows: /0 are caught after 10 minutes, 0 after 30/,
  },
];
