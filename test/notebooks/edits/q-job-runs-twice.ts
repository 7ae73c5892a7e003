/** The edits that q-job-runs-twice invites, and the faults that its advice must survive or exclude. */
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
  // A worker pauses for longer than the timeout.
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      [
        "    for (const _second of perform(job)) {",
        "    for (const _second of perform(job)) {\n      while (job === queue.jobs[0] && queue.now > 10 && queue.now < 100) yield;",
      ],
    ],
    run: "compared",
    shows: /heartbeat, 30 s +[1-9]/,
  },
  // A job hangs while its heartbeat goes on.
  {
    invited: "repaired",
    cell: "repair",
    replace: [
      [
        "for (const _second of perform(job)) {",
        "for (const _second of perform(job === queue.jobs[0] && queue.now === 0 ? { ...job, seconds: Infinity } : job)) {",
      ],
    ],
    run: "compared",
    shows: /unfinished after a day/,
  },
];
