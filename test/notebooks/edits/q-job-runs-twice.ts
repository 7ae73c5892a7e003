/** The edits that the short answer q-job-runs-twice invites. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(10,", "slider(1,"]],
    shows: /Extra runs: 0\. Finished after 40 s/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["yield* perform(job);", "yield;"]],
    run: "picture",
    shows: /never ran: 20/,
  },
  {
    invited: "why",
    cell: "mechanism",
    replace: [["job.acked = true;", ""]],
    run: "picture",
    shows: /unfinished after a day/,
  },
];
