/** The edits that the short answer q-second-instance invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(4,", "slider(1,"]],
    shows: /Lost: 0\. Stale: 0\. Allowed: 100/,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["here.shared.price = price;", ""]],
    run: "compared",
    shows: /connected +0 +480/,
  },
];
