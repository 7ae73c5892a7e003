/** The edits that the short answer q-endless-rebalance invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(700,", "slider(550,"]], shows: /Rebalances: 0/ },
];
