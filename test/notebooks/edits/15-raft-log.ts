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
    shows: /^a leader has every committed entry +✓ holds in all/m,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["log[index]?.term === message.prevTerm", "true"]],
    run: "summary-check",
    shows: /^logs that share an entry agree up to it +✗/m,
  },
  {
    invited: "summary-text",
    cell: "summary-types",
    replace: [["out.save({ term, votedFor, log })", "out.save({ term, votedFor, log: log.slice(0, 1) })"]],
    run: "summary-check",
    shows: /^a committed entry stays on a majority +✗/m,
  },
  {
    invited: "summary-text",
    cell: "summary-code-sessions",
    replace: [["sessions[client] = { serial, result };", ""]],
    shows: /sent twice +✗ violation/,
  },
  {
    invited: "summary-text",
    cell: "summary-code-sessions",
    replace: [["values[key] = operation.value;", "values[key] = value;"]],
    shows: /book the seat +✗ violation/,
  },
];
