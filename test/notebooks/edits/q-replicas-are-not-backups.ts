/** The edits that q-replicas-are-not-backups invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(89,", "slider(90,"]], shows: /has 10 orders/ },
  // The clock goes back just after the backup.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["const empty: Backup", "for (const change of log.slice(300, 350)) change.minute -= 5;\nconst empty: Backup"],
      ["The restored copy has", "After the jump, it has"],
    ],
    shows: /After the jump, it has 890 orders/,
  },
];
