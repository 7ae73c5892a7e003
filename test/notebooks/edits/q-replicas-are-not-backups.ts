/** The edits that the short answer q-replicas-are-not-backups invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(89,", "slider(90,"]], shows: /has 10 orders/ },
];
