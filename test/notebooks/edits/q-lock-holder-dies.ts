/** The edits that the short answer q-lock-holder-dies invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(4,", "slider(10,"]],
    shows: /No holder: 9 s\. Two holders: 0 s/,
  },
  {
    invited: "why",
    cell: "independent-servers",
    replace: [[">= 2", ">= 4"]],
    run: "checked",
    shows: /Locks on disk[^]*two of three votes win +✗/,
  },
];
