/** The edits that q-stuck-partition invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(60,", "slider(1,"]], shows: /Dead letters: 151\./ },
  { invited: "why", cell: "picture", replace: [["slider(60,", "slider(10,"]], shows: /Dead letters: 1\./ },
  {
    invited: "repaired",
    cell: "repair",
    replace: [['else if (result !== "ok") return;', ""]],
    shows: /Lost: 150/,
  },
  // An error that the consumer does not know must not skip the record.
  {
    invited: "repaired",
    cell: "picture",
    replace: [
      ['return "database down";', 'return "timeout" as Result;'],
      ["`Dead letters:", "`After timeouts. Dead letters:"],
    ],
    run: "repair",
    shows: /After timeouts\. Dead letters: 1\. Lost: 0\. Still waiting: 0/,
  },
];
