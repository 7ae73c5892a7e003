import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "backwards",
    cell: "refused",
    replace: [['choice("ship",', 'choice("reserve",']],
    shows: /^(?![^]*takes 30 euros)[^]*The warehouse has refused/,
  },
  {
    invited: "opposite",
    cell: "ask-first",
    replace: [
      ["yield* sagaLog.save({ step });", ""],
      ["const answer =", "yield* sagaLog.save({ step });\nconst answer ="],
    ],
    shows: /^[^✗]*all steps +✓[^✗]*no step +✓[^✗]*$/,
  },
  {
    invited: "no-third-order",
    cell: "dual-write",
    replace: [
      ["  yield* db.save({ order });\n", ""],
      ["this event\n", "this event\n  yield* db.save({ order });\n"],
    ],
    shows: /broker\.append +0 +1 +✗/,
  },
];
