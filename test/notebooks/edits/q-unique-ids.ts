/** The edits that q-unique-ids invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  { invited: "why", cell: "picture", replace: [["slider(28,", "slider(36,"]], shows: /100,000 ids: 0\b/ },
  {
    invited: "choosing",
    cell: "snowflake",
    replace: [["counter + 1", "0"]],
    run: "mishaps",
    shows: /every 10 ms +450/,
  },
  {
    invited: "choosing",
    cell: "snowflake",
    replace: [["counter = nowMs", 'if (nowMs < lastMs) throw new Error("the clock went back");\ncounter = nowMs']],
    run: "mishaps",
    shows: /the clock went back/,
  },
  // A server restarts before its clock has moved on.
  {
    invited: "choosing",
    cell: "mishaps",
    replace: [["second(secondClock(ms))", "snowflake(secondMachine)(secondClock(ms))"]],
    shows: /every 10 ms +450/,
  },
];
