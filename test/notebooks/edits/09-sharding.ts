/** The edits that chapter 09 invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "never-back",
    cell: "jump-by-hand",
    replace: [["five", '["B", "C", "D"]']],
    shows: /^18\d{3} of 20000 customers move/,
  },
  {
    invited: "unique-cures",
    cell: "same-address",
    replace: [["shardOf(customer)", "shardOf(address)"]],
    shows: /Ben: refused/,
  },
  {
    invited: "million",
    cell: "copysets",
    replace: [["slider(50,", "slider(10,"]],
    run: "copysets-chart",
    shows: /10,000,000 +5\.6%/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["virtualNodes = 100", "virtualNodes = 1"]],
    shows: /above the average +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["#${copy}", "#${copy}/${machines.length}"]],
    shows: /keep their order +✗/,
  },
];
