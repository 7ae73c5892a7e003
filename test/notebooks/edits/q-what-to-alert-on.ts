/** The edits that q-what-to-alert-on invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(0.8,", "slider(5,"]],
    shows: /burn rate alert fires at 10:1\d/,
  },
  { invited: "why", cell: "picture", replace: [["slider(0.8,", "slider(0.5,"]], shows: /burn rate alert never fires/ },
  // No requests are counted, so the share of failures is 0 / 0.
  {
    invited: "why",
    cell: "picture",
    replace: [["alarms(alert, sums)", "alarms(alert, day(0 / 0))"]],
    shows: /burn rate alert never fires/,
  },
];
