/** The edits that q-conditional-write invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(10,", "slider(30,"]], shows: /Tags in the end: red, sale/ },
  // A version that is used again.
  {
    invited: "repaired",
    cell: "setup",
    replace: [["state.version += 1;", "state.version = 1;"]],
    run: "check",
    shows: /stored once +✗/,
  },
];
