/** What chapter 15 invites its reader to change. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "only-conflicts",
    cell: "late-message-run",
    replace: [["slider(50,", "slider(10,"]],
    shows: /seat is Ben's/,
  },
  {
    invited: "figure-eight-explained",
    cell: "figure-eight",
    replace: [["members.length / 2;", "members.length / 2 && entry.term === currentTerm;"]],
    shows: /^safe in [\d,]+ states/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [[" && log[index].term === term", ""]],
    shows: /committed entry: violated/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["lead < 0 || ", ""]],
    shows: /committed entry: violated/,
  },
  {
    invited: "summary-text",
    cell: "summary-code-sessions",
    replace: [["sessions[client] = { serial, result };", ""]],
    shows: /violation/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["if (log[index]?.term !== entry.term) ", ""]],
    shows: /on a majority: violated/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["out.save({ term, votedFor, log })", "out.save({ term, votedFor, log: log.slice(0, 1) })"]],
    shows: /on a majority: violated/,
  },
];
