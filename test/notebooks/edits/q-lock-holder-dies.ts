/** The edits that the short answer q-lock-holder-dies invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(4,", "slider(10,"]],
    shows: /No holder: 9 s\. Two holders: 0 s/,
  },
];
