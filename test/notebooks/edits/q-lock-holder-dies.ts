/** The edits that q-lock-holder-dies invites, and the faults that its advice must survive or exclude. */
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
    cell: "repair",
    replace: [["token < stored.highest", "true"]],
    run: "both-write",
    shows: /✗ every ending is wrong/,
  },
  {
    invited: "forgetting",
    cell: "repair",
    replace: [['if (token < stored.highest) return "refused";', ""]],
    run: "both-write",
    shows: /B then A.* ✗/,
  },
  // The notice that the lock is free is lost.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["faults: [fault]", 'faults: [fault, cutLinks(["locks"], ["B"], { atMs: 7900, healAtMs: 9200 })]'],
      ["import type { Fault }", 'import { cutLinks } from "distlab";\nimport type { Fault }'],
    ],
    shows: /No holder: [45] s/,
  },
  // A holder's write arrives twice.
  {
    invited: "forgetting",
    cell: "both-write",
    replace: [["  {},\n", "  { duplicates: 1 },\n"]],
    shows: /B then B +✗/,
  },
];
