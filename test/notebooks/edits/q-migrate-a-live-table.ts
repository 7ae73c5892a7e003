/** The edits that q-migrate-a-live-table invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(2,", "slider(10,"]],
    shows: /0 rows are empty and 0 are stale/,
  },
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(2,", "slider(10,"],
      [
        "backfillBatch(rows, 250 * (minute - begin))",
        "rows.slice(250 * (minute - begin)).slice(0, 250).forEach((row) => (row.new ??= row.old))",
      ],
    ],
    shows: /0 rows are empty and 1\d are stale/,
  },
  {
    invited: "lost-update",
    cell: "race",
    replace: [["yield* db.setNew({ to });", ""]],
    run: "race-checked",
    shows: /Script alone · ✗/,
  },
  {
    invited: "lost-update",
    cell: "race",
    replace: [["db.setNew({ to })", "db.setBoth({ to })"]],
    run: "race-checked",
    shows: /old: 1; new: 1 +✗/,
  },
  // A rollback to version 1 after the backfill.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(2,", "slider(10,"],
      ["random.index(10) < minute ?", "random.index(10) < minute && minute !== 18 ?"],
    ],
    shows: /0 rows are empty and [7-9]\d are stale/,
  },
  // The backfill runs again when only the new column is written.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(2,", "slider(10,"],
      [
        "show(chart.line(counts, {",
        'rows[0]!.new = -1;\nbackfillBatch(rows, 0);\nconsole.log(`The new value is ${rows[0]!.new === -1 ? "kept" : "lost"}`);\nshow(chart.line(counts, {',
      ],
    ],
    shows: /The new value is lost/,
  },
  // Rows are deleted between the batches.
  {
    invited: "why",
    cell: "picture",
    replace: [
      ["slider(2,", "slider(10,"],
      ["// The backfill copies one batch per minute.", "rows.splice(0, minute > begin ? 5 : 0);"],
    ],
    shows: /At the end, 0 rows are empty and 0 are stale/,
  },
];
