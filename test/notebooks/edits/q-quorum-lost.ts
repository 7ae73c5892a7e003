/** The edits that q-quorum-lost invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "mechanism",
    replace: [['"a1", "a2", "b1", "b2", "c1", "c2"', '"a1", "b1", "c1", "a2", "b2", "c2"']],
    run: "picture",
    shows: /One zone: 0 %/,
  },
  { invited: "why", cell: "picture", replace: [["slider(3,", "slider(2,"]], shows: /One machine: 32 %/ },
  {
    invited: "two-sites",
    cell: "mechanism",
    replace: [["up.length >", "up.length >="]],
    run: "sites",
    shows: /2 \+ 2 +✗ two quorums/,
  },
  // The zones differ in size.
  {
    invited: "why",
    cell: "mechanism",
    replace: [['"a1", "a2", "b1", "b2", "c1", "c2"', '"a1", "b1", "c1", "a2", "b2"']],
    run: "picture",
    shows: /One zone: (?:1[89]|2[012]) %/,
  },
];
