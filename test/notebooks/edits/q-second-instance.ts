/** The edits that q-second-instance invites, and the faults that its advice must survive or exclude. */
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
  // A writer crashes before it publishes.
  {
    invited: "repaired",
    cell: "repair",
    replace: [["    here.shared.price = price;", "    here.shared.price = price;\n    if (price === 200) return;"]],
    run: "compared",
    shows: /connected +0 +20\b/,
  },
];
