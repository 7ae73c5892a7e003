/** The edits that q-scheduled-job invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(60,", "slider(20,"]], shows: /Invoices for this night: 1/ },
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      ["yield* db.addInvoice();", ""],
      ["yield* db.markDone({ night });", "yield* db.markDone({ night }); yield* db.addInvoice();"],
    ],
    run: "checked",
    shows: /With a crash[^]*^invoices: 0; lock: free +✗ wrong/m,
  },
  {
    invited: "repaired",
    cell: "repair",
    replace: [["yield* db.unlock();", ""]],
    run: "checked",
    shows: /Without a crash · ✗/,
  },
  {
    invited: "repaired",
    cell: "once-only",
    replace: [["db.done.push(run.night);", ""]],
    run: "one-transaction",
    shows: /at most one invoice +✗/,
  },
  // Only the latest night counts, and one clock is a month ahead.
  {
    invited: "in-production",
    cell: "once-only",
    replace: [["db.done.includes(run.night)", "db.done.some((night) => night >= run.night)"]],
    run: "one-transaction",
    shows: /9 May: 1 invoices/,
  },
];
